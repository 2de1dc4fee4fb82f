/** The list of requests and outcomes, live and from the archive on disk. */
@NullMarked
package io.ticketing.app.console.views.events;

import org.jspecify.annotations.NullMarked;
