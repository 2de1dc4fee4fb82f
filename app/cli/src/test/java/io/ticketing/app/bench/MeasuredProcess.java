package io.ticketing.app.bench;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A process that runs one server after the other. They share its compiled code, which differs from process to process by more than
 * some of what is to be measured.
 */
final class MeasuredProcess implements AutoCloseable {
    private final Process process;

    /** The ports of a server; clients speak wire 0.3. */
    record Addresses(HostPort clients, HostPort observers) {}

    /** What a server has. */
    record Counts(long keys, long waiters, long connections) {}

    /** Something that a server is given to do. */
    interface Load {
        /** Returns how many operations it was. */
        int run() throws Exception;
    }

    MeasuredProcess() throws IOException {
        process = BenchedServers.java(List.of("-XX:NativeMemoryTracking=summary", ServerHost.class.getName()));
    }

    /** Ends the server of before, and starts one with default settings but for these flags, each followed by its value. */
    Addresses serve(String... flags) throws IOException {
        long[] ports = ask("serve", flags);
        return new Addresses(new HostPort("127.0.0.1", (int) ports[0]), new HostPort("127.0.0.1", (int) ports[1]));
    }

    /** The heap after a collection, and direct buffers. Leaves a class histogram of this name in {@code target}. */
    long memoryBytes(String name) throws IOException {
        return ask("memory", "target/histogram-" + name + ".txt")[0];
    }

    Counts counts() throws IOException {
        long[] counts = ask("counts");
        return new Counts(counts[0], counts[1], counts[2]);
    }

    /** Repeats the load for at least so long. */
    Turn measure(Duration least, Load load) throws Exception {
        long processorNanos = processorNanos();
        long startNanos = System.nanoTime();
        long operations = 0;
        while (System.nanoTime() - startNanos < least.toNanos()) {
            operations += load.run();
        }
        return new Turn(operations, System.nanoTime() - startNanos, processorNanos() - processorNanos);
    }

    private long processorNanos() {
        return process.info().totalCpuDuration().orElseThrow().toNanos();
    }

    private long[] ask(String question, String... details) throws IOException {
        process.outputWriter()
                .append(Stream.concat(Stream.of(question), Stream.of(details))
                        .collect(Collectors.joining("\t", "", "\n")))
                .flush();
        String answer = process.inputReader().readLine();
        if (answer == null) {
            throw new IOException(
                    "The server's process ended at \"" + question + "\"; see " + BenchedServers.LOG.getAbsolutePath());
        }
        return Stream.of(answer.split(" ", -1)).mapToLong(Long::parseLong).toArray();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
