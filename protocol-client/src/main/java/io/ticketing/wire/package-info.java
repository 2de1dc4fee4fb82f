/** The types that both versions of the client wire share. This package is internal. See {@code docs/wire.md}. */
@NullMarked
package io.ticketing.wire;

import org.jspecify.annotations.NullMarked;
