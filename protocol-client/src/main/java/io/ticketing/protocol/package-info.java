/** The value types that all parts of Ticketing share, such as keys, addresses and the rows of the specification. */
@NullMarked
package io.ticketing.protocol;

import org.jspecify.annotations.NullMarked;
