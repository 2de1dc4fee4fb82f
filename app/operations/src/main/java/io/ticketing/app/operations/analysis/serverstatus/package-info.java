/** Checks the saved servers in the background, briefly and without asking the user anything. */
@NullMarked
package io.ticketing.app.operations.analysis.serverstatus;

import org.jspecify.annotations.NullMarked;
