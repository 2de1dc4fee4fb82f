/**
 * The types that both versions of the wire protocol between clients and servers share. This package is internal. See
 * {@code docs/wire.md}.
 */
@NullMarked
package io.ticketing.wire;

import org.jspecify.annotations.NullMarked;
