@NullMarked
package io.ticketing.app.compare;

import org.jspecify.annotations.NullMarked;
