package io.ticketing.app.doctor;

import java.util.Optional;

/**
 * A server that was looked at.
 *
 * @param look goes on until closed, for what only several nodes together can tell
 */
record Examined(String address, Findings findings, Optional<Observing> look) implements AutoCloseable {
    @Override
    public void close() {
        look.ifPresent(Observing::close);
    }
}
