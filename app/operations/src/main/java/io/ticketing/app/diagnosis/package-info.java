/**
 * Turns what is observed into findings. Each kind of trouble has one {@link io.ticketing.app.diagnosis.Check}, which reads the statistics of
 * {@code app.insight} and reports symptoms; {@link io.ticketing.app.diagnosis.Episodes} gives them a beginning and an end. The manual's page
 * {@code docs/slow-or-stuck.md} describes the kinds.
 */
@NullMarked
package io.ticketing.app.diagnosis;

import org.jspecify.annotations.NullMarked;
