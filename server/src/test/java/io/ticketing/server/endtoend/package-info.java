/**
 * Tests of a whole server over TCP, byte by byte. They cover each case of the lock specification, and invalid input.
 */
@NullMarked
package io.ticketing.server.endtoend;

import org.jspecify.annotations.NullMarked;
