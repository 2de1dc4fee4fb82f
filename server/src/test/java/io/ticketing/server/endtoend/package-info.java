/** Tests of a whole server over TCP, byte by byte. They cover the rows of the specification and invalid input. */
@NullMarked
package io.ticketing.server.endtoend;

import org.jspecify.annotations.NullMarked;
