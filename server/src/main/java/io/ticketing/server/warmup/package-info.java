/**
 * The warm-up that a node runs after it has joined its cluster, so that a new leader's first clients do not wait for class
 * loading.
 */
@NullMarked
package io.ticketing.server.warmup;

import org.jspecify.annotations.NullMarked;
