/** The lines of the event list, and their wording. */
@NullMarked
package io.ticketing.app.operations.columns.events;

import org.jspecify.annotations.NullMarked;
