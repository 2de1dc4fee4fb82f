package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.locks.LockListener;
import io.ticketing.app.operations.state.Nodes;
import java.util.List;
import java.util.function.BiConsumer;

/** The checks that an engine runs, and what it must tell them between two runs. Use it only on the engine's thread. */
public interface CheckSuite {
    /** A check with the kind of finding that it reports. */
    record Step(FindingKind kind, Check check) {}

    /**
     * Creates the checks, in the order of their precedence.
     *
     * @param listen subscribes the part of a check that needs single events
     */
    List<Step> steps(BiConsumer<FindingKind, LockListener> listen);

    /** Takes the state of the nodes at this instant of the local monotonic clock. */
    void follow(Nodes present, long nowNanos);

    /** Sets the incidents that the checks must report from now on, unless they find a cause. */
    void setUnexplained(List<UnexplainedIncident> incidents);
}
