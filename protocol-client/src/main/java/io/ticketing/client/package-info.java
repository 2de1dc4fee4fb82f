/**
 * The low-level asynchronous client and the connection options. Acquire and release return futures of sealed outcome
 * types. Most programs use {@code io.ticketing.lock} instead, and need only {@code ClientOptions} from this package.
 */
@NullMarked
package io.ticketing.client;

import org.jspecify.annotations.NullMarked;
