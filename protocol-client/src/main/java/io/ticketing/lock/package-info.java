/** Locks as a Java program uses them, on top of the requests of {@code io.ticketing.client}. Start at {@code Locks}. */
@NullMarked
package io.ticketing.lock;

import org.jspecify.annotations.NullMarked;
