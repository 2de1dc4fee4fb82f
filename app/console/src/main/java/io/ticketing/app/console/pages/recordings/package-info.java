/** Makes, replays and compares recordings, and shows a server as it was at an earlier time. */
@NullMarked
package io.ticketing.app.console.pages.recordings;

import org.jspecify.annotations.NullMarked;
