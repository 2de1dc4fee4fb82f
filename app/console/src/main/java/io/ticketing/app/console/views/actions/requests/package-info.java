/** The requests that an operator types, the release form, and the list of requests with their status. */
@NullMarked
package io.ticketing.app.console.views.actions.requests;

import org.jspecify.annotations.NullMarked;
