/** The details pane of the selected key: its holder, wait queue, latest events and actions. */
@NullMarked
package io.ticketing.app.console.views.keys.details;

import org.jspecify.annotations.NullMarked;
