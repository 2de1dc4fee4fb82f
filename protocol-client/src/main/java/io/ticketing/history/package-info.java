/**
 * Records the operations of clients, and checks whether a correct lock service could have given the same answers. See
 * {@code docs/drill-reference.md}.
 */
@NullMarked
package io.ticketing.history;

import org.jspecify.annotations.NullMarked;
