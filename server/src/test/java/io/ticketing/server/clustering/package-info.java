/** Tests of three nodes that run in one process and communicate over TCP. */
@NullMarked
package io.ticketing.server.clustering;

import org.jspecify.annotations.NullMarked;
