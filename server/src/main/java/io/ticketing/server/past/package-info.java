/** Keeps the last while of what observers may see, as recordings in memory and on disk. Source: {@code docs/going-back.md}. */
@NullMarked
package io.ticketing.server.past;

import org.jspecify.annotations.NullMarked;
