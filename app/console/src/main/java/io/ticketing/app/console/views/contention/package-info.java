/** The Contention view, which shows who waits for whom, and what has changed for each pattern and client. */
@NullMarked
package io.ticketing.app.console.views.contention;

import org.jspecify.annotations.NullMarked;
