/**
 * Downloads the history that servers keep, and either turns it into a recording or joins it with the console's live
 * data.
 */
@NullMarked
package io.ticketing.app.operations.recording.history;

import org.jspecify.annotations.NullMarked;
