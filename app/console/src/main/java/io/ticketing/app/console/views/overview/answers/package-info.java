/** The operator's two answers to a finding: acknowledging it, and declaring that what it describes is expected. */
@NullMarked
package io.ticketing.app.console.views.overview.answers;

import org.jspecify.annotations.NullMarked;
