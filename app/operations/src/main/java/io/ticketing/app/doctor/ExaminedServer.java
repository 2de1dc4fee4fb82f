package io.ticketing.app.doctor;

import java.util.Optional;

/**
 * A server whose checks have been run.
 *
 * @param look the connection to its observer port, which stays open for the cluster checks until this record is closed
 */
record ExaminedServer(String address, Diagnosis findings, Optional<ObserverProbe> look) implements AutoCloseable {
    @Override
    public void close() {
        look.ifPresent(ObserverProbe::close);
    }
}
