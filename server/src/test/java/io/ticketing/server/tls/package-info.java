/** Tests of servers and clients that use generated certificates. */
@NullMarked
package io.ticketing.server.tls;

import org.jspecify.annotations.NullMarked;
