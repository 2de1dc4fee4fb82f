/** Turns what a monitor's analysis concludes into entries of the server's journal. */
@NullMarked
package io.ticketing.app.operations.analysis.journal;

import org.jspecify.annotations.NullMarked;
