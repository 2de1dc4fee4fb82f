/** Mixes applications of all four uses, disturbs them, and judges the diagnosis by what the clients experienced. */
@NullMarked
package io.ticketing.app.operations.analysis.findings.generator.mixed;

import org.jspecify.annotations.NullMarked;
