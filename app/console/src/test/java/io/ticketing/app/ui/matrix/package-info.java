@NullMarked
package io.ticketing.app.ui.matrix;

import org.jspecify.annotations.NullMarked;
