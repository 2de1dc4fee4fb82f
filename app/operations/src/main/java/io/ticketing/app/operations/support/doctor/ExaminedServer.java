package io.ticketing.app.operations.support.doctor;

import java.util.Optional;

/**
 * A server whose checks have been run.
 *
 * @param observerProbe the connection to its observer port, which stays open for the cluster checks until this record
 *     is closed
 * @param journal empty if the observer port cannot be used
 */
record ExaminedServer(
        String address, DoctorResult result, Optional<ObserverProbe> observerProbe, Optional<JournalFacts> journal)
        implements AutoCloseable {
    @Override
    public void close() {
        observerProbe.ifPresent(ObserverProbe::close);
    }
}
