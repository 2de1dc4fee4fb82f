/**
 * Downloads the history that servers keep, and either turns it into a recording or joins it with the console's live
 * data.
 */
@NullMarked
package io.ticketing.app.past;

import org.jspecify.annotations.NullMarked;
