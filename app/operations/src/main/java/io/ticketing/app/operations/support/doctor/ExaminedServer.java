package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.Welcome;
import java.util.List;
import java.util.Optional;

/**
 * A server whose checks have been run.
 *
 * @param observerProbe the connection to its observer port, which stays open for the cluster checks until this record
 *     is closed
 * @param journal empty if the observer port cannot be used
 * @param state empty if the server has sent no statistics
 */
record ExaminedServer(
        String address,
        DoctorResult result,
        Optional<ObserverProbe> observerProbe,
        Optional<JournalFacts> journal,
        Optional<NodeState> state)
        implements AutoCloseable {
    Optional<Welcome> welcome() {
        return observerProbe.flatMap(ObserverProbe::receivedWelcome);
    }

    /** Returns the result without the warning that the other nodes' addresses are missing. */
    ExaminedServer asOneOfAll() {
        List<CheckResult> steps =
                result.steps().stream().map(ClientPortChecks::withAllNodes).toList();
        return new ExaminedServer(address, new DoctorResult(result.subject(), steps), observerProbe, journal, state);
    }

    @Override
    public void close() {
        observerProbe.ifPresent(ObserverProbe::close);
    }
}
