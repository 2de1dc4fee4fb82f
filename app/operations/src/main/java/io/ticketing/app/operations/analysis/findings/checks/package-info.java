/**
 * A check for each kind of trouble, with the helpers that only the checks need. {@code Checks} lists them all.
 */
@NullMarked
package io.ticketing.app.operations.analysis.findings.checks;

import org.jspecify.annotations.NullMarked;
