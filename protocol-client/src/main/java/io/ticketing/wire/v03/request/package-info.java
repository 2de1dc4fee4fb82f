/** The messages that a client sends on wire protocol 0.3. This package is internal. */
@NullMarked
package io.ticketing.wire.v03.request;

import org.jspecify.annotations.NullMarked;
