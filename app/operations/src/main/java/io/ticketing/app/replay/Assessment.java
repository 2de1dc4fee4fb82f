package io.ticketing.app.replay;

import io.ticketing.app.diagnosis.Diagnosis;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.pattern.PatternFigures;
import java.util.List;

/**
 * What a command reports of a server at one moment. Immutable.
 *
 * @param diagnosis the findings, including those of the user's thresholds
 * @param patterns the statistics of the key patterns, in no order
 * @param at the moment, by which the instants of the findings become times of day
 */
public record Assessment(Diagnosis diagnosis, List<PatternFigures> patterns, Instants at) {}
