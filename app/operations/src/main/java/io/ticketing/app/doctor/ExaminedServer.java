package io.ticketing.app.doctor;

import java.util.Optional;

/**
 * A server that was looked at.
 *
 * @param look goes on until closed, for what only several nodes together can tell
 */
record ExaminedServer(String address, Diagnosis findings, Optional<ObserverProbe> look) implements AutoCloseable {
    @Override
    public void close() {
        look.ifPresent(ObserverProbe::close);
    }
}
