/**
 * Keeps a server's recent keys, events and statistics in memory and on disk, so that an observer can replay them later.
 * See {@code docs/going-back.md}.
 */
@NullMarked
package io.ticketing.server.history;

import org.jspecify.annotations.NullMarked;
