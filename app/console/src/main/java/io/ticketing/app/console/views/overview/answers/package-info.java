/** The operator's answers to trouble: muting it in this window, declaring it expected, and a note for colleagues. */
@NullMarked
package io.ticketing.app.console.views.overview.answers;

import org.jspecify.annotations.NullMarked;
