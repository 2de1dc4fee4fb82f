@NullMarked
package io.ticketing.app.ui;

import org.jspecify.annotations.NullMarked;
