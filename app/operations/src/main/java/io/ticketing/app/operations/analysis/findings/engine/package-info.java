/**
 * Runs the checks about once a second, and turns their symptoms into findings with a start, a cost and an end.
 */
@NullMarked
package io.ticketing.app.operations.analysis.findings.engine;

import org.jspecify.annotations.NullMarked;
