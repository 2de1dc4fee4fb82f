package io.ticketing.app.drill;

import java.util.Optional;

/**
 * How far a drill is, for those who watch it.
 *
 * @param grants since the load began
 * @param injection the fault, once it has begun
 */
public record DrillMoment(DrillPhase phase, long grants, Optional<Injection> injection) {}
