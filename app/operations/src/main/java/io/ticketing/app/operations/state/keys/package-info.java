/** Describes sets of keys by their names. */
@NullMarked
package io.ticketing.app.operations.state.keys;

import org.jspecify.annotations.NullMarked;
