package io.ticketing.server.metrics;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.loop.Clocks;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Serves a server's metrics and health checks. Responses are built from periodically sampled values and never wait for
 * the lock table's thread. One thread opens and closes the port.
 */
public final class MetricsPort implements AutoCloseable {
    private static final long SAMPLE_EVERY_MILLIS = 1_000;

    private final ServerReport report;
    private final HttpPort port;
    private volatile Optional<HostPort> address = Optional.empty();

    public MetricsPort(ServerReport report, Clocks clocks) {
        this.report = report;
        this.port = new HttpPort(new HttpPages(report::metrics, clocks.nanoTime())
                .with("/health/live", () -> Page.of(report.live()))
                .with("/health/ready", () -> Page.of(report.ready())));
    }

    /** Opens the port and starts collecting metrics. */
    public void open(HostPort asked) throws IOException {
        address = Optional.of(port.open(asked));
        report.sampler.start();
        var _ = port.thread()
                .scheduleAtFixedRate(report.sampler::requestSample, 0, SAMPLE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Returns the bound address, or empty if the port has not been opened. */
    public Optional<HostPort> address() {
        return address;
    }

    /** Records that the server now serves clients. */
    public void serving() {
        report.setPhase(ServerPhase.SERVING);
    }

    /** Makes the readiness check fail from now on, so that no more clients are sent to the stopping server. */
    public void stopping() {
        report.setPhase(ServerPhase.STOPPING);
    }

    @Override
    public void close() {
        port.close();
    }
}
