/** The messages that a client sends on wire protocol 0.4. This package is internal. */
@NullMarked
package io.ticketing.wire.v04.request;

import org.jspecify.annotations.NullMarked;
