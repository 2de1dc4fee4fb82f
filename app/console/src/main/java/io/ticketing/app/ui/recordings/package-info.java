/** Recording what the console sees, and moving through the time of what was recorded. */
@NullMarked
package io.ticketing.app.ui.recordings;

import org.jspecify.annotations.NullMarked;
