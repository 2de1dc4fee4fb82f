/** The list of requests and outcomes. */
@NullMarked
package io.ticketing.app.console.views.events;

import org.jspecify.annotations.NullMarked;
