/** Reads the requests in the audit file, and exports them. */
@NullMarked
package io.ticketing.app.console.views.actions.audit;

import org.jspecify.annotations.NullMarked;
