/** The Actions view, which combines the requests that operators send from this console and their audit trail. */
@NullMarked
package io.ticketing.app.console.views.actions;

import org.jspecify.annotations.NullMarked;
