/** Acquiring a key by hand: the form with what to expect, and the lines that show the console's own waits and locks. */
@NullMarked
package io.ticketing.app.console.views.keys.acquire;

import org.jspecify.annotations.NullMarked;
