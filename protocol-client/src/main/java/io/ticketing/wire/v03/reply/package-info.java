/** The messages that a server sends on wire protocol 0.3. This package is internal. */
@NullMarked
package io.ticketing.wire.v03.reply;

import org.jspecify.annotations.NullMarked;
