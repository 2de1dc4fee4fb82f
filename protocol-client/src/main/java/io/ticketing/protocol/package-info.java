/**
 * The value types that all modules of Ticketing share, such as keys, addresses and the names of the specification's
 * rules.
 */
@NullMarked
package io.ticketing.protocol;

import org.jspecify.annotations.NullMarked;
