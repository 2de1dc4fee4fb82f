/**
 * A check for each kind of trouble, and what they share. {@code Checks} lists them all. Each looks at a {@code CheckRound}, and reports a {@code Symptom}.
 */
@NullMarked
package io.ticketing.app.operations.analysis.findings.checks;

import org.jspecify.annotations.NullMarked;
