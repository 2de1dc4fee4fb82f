package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.results.GrantGap;
import java.util.List;
import java.util.Optional;

/**
 * The progress of a drill.
 *
 * @param grants the number of grants since the load began
 * @param injection the fault, once it has begun
 * @param gaps the latest gaps between the grants to the drill's clients
 */
public record DrillProgress(DrillPhase phase, long grants, Optional<Injection> injection, List<GrantGap> gaps) {}
