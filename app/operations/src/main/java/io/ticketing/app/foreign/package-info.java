/** Calls native system libraries. */
@NullMarked
package io.ticketing.app.foreign;

import org.jspecify.annotations.NullMarked;
