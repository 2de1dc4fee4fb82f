package io.ticketing.app.drills.plans;

import java.util.List;

/**
 * What came of a plan.
 *
 * @param faults the faults in their order, including those that hit nothing and those that a thorough plan added
 * @param rollCalls the roll calls in their order; none if the application never asked for a lock
 * @param patterns what each pattern of keys has gone through, the most used first
 */
public record PlayedPlan(List<PlayedFault> faults, List<RollCall> rollCalls, List<PatternCoverage> patterns) {}
