/**
 * Simulates incidents, and healthy loads that look similar, on the real lock table in virtual time, and tests the
 * diagnosis on them.
 */
@NullMarked
package io.ticketing.app.operations.analysis.findings.generator;

import org.jspecify.annotations.NullMarked;
