/**
 * Writes findings to the journal, and reads those of a monitor.
 */
@NullMarked
package io.ticketing.app.operations.analysis.findings.stored;

import org.jspecify.annotations.NullMarked;
