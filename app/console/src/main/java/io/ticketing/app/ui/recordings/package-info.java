/** Makes, replays and compares recordings, and navigates the server's history. */
@NullMarked
package io.ticketing.app.ui.recordings;

import org.jspecify.annotations.NullMarked;
