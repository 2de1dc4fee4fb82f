/**
 * Simulates incidents, and healthy loads that look similar, on the real lock table in virtual time, and tests the
 * diagnosis on them.
 */
@NullMarked
package io.ticketing.app.diagnosis.generator;

import org.jspecify.annotations.NullMarked;
