/**
 * The locking API for Java programs, built on {@code io.ticketing.client}. Start with {@link io.ticketing.lock.Locks}.
 */
@NullMarked
package io.ticketing.lock;

import org.jspecify.annotations.NullMarked;
