package io.ticketing.benchmarks.server;

import io.ticketing.benchmarks.ServerProcesses;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A child process that runs one server after another. The servers share the process's JIT-compiled code. Two separate
 * JVMs can differ in speed by more than the effects that are measured here.
 */
final class MeasuredProcess implements AutoCloseable {
    private final Process process;

    /** The addresses of a server. The client port speaks wire 0.3. */
    record Addresses(HostPort clients, HostPort observers) {}

    record Counts(long keys, long waiters, long connections) {}

    /** A batch of work for the server. */
    interface Load {
        /** Runs the batch and returns the number of operations in it. */
        int run() throws Exception;
    }

    MeasuredProcess() throws IOException {
        process = ServerProcesses.startJvm(List.of("-XX:NativeMemoryTracking=summary"), ServerHost.class);
    }

    /**
     * Stops the previous server and starts a new one. The arguments are pairs of a flag and its value, and all other
     * settings have their defaults.
     */
    Addresses serve(String... flags) throws IOException {
        long[] ports = ask("serve", flags);
        return new Addresses(new HostPort("127.0.0.1", (int) ports[0]), new HostPort("127.0.0.1", (int) ports[1]));
    }

    /**
     * Returns the size of the live heap plus the direct buffers. It also writes a class histogram to
     * {@code target/histogram-NAME.txt}.
     */
    long memoryBytes(String name) throws IOException {
        return ask("memory", "target/histogram-" + name + ".txt")[0];
    }

    Counts counts() throws IOException {
        long[] counts = ask("counts");
        return new Counts(counts[0], counts[1], counts[2]);
    }

    /** Repeats the load for at least the given duration. */
    Sample measure(Duration minDuration, Load load) throws Exception {
        long processorNanos = processorNanos();
        long startNanos = System.nanoTime();
        long operations = 0;
        while (System.nanoTime() - startNanos < minDuration.toNanos()) {
            operations += load.run();
        }
        return new Sample(operations, System.nanoTime() - startNanos, processorNanos() - processorNanos);
    }

    private long processorNanos() {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    private long[] ask(String request, String... parameters) throws IOException {
        process.outputWriter()
                .append(Stream.concat(Stream.of(request), Stream.of(parameters))
                        .collect(Collectors.joining("\t", "", "\n")))
                .flush();
        String answer = process.inputReader().readLine();
        if (answer == null) {
            throw new IOException("The server process exited during \"" + request + "\"; see "
                    + ServerProcesses.LOG.getAbsolutePath());
        }
        return Stream.of(answer.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
