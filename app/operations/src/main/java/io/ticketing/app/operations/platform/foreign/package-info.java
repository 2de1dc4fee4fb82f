/** Calls native system libraries. */
@NullMarked
package io.ticketing.app.operations.platform.foreign;

import org.jspecify.annotations.NullMarked;
