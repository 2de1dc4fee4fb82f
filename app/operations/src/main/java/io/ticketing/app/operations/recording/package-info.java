/**
 * Writes what the console receives from servers (keys, events, statistics and connection changes) to recording files,
 * and reads it back without a server.
 */
@NullMarked
package io.ticketing.app.operations.recording;

import org.jspecify.annotations.NullMarked;
