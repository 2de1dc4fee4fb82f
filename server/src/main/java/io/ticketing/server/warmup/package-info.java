/** What a node does once before it joins its cluster, so that the first clients of a new leader do not wait for Java. */
@NullMarked
package io.ticketing.server.warmup;

import org.jspecify.annotations.NullMarked;
