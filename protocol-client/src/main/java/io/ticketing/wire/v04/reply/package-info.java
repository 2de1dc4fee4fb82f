/** The messages that a server sends on wire protocol 0.4. This package is internal. */
@NullMarked
package io.ticketing.wire.v04.reply;

import org.jspecify.annotations.NullMarked;
