/** What operators do from this console: requests, and the audit of them. */
@NullMarked
package io.ticketing.app.ui.actions;

import org.jspecify.annotations.NullMarked;
