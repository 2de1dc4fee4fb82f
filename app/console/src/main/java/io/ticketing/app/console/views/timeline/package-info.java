/** The timeline, which shows the holds and waits of one key, or of all keys of one client, as bars in lanes. */
@NullMarked
package io.ticketing.app.console.views.timeline;

import org.jspecify.annotations.NullMarked;
