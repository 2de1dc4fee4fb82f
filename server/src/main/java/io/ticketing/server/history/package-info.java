/** Keeps a server's recent observer data as recordings, in memory and on disk. See {@code docs/going-back.md}. */
@NullMarked
package io.ticketing.server.history;

import org.jspecify.annotations.NullMarked;
