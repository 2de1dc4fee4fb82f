/**
 * The lock table, a pure state machine without a clock, threads or I/O. It takes commands with the current time, and
 * emits their effects, such as grants and timeouts.
 */
@NullMarked
package io.ticketing.server.lock;

import org.jspecify.annotations.NullMarked;
