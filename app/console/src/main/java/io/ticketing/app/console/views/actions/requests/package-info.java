/** The requests that an operator types, and how their status and bytes are shown. */
@NullMarked
package io.ticketing.app.console.views.actions.requests;

import org.jspecify.annotations.NullMarked;
