/** The forms for acquiring and releasing keys by hand, and the list of requests with their status. */
@NullMarked
package io.ticketing.app.console.views.actions.requests;

import org.jspecify.annotations.NullMarked;
