package io.ticketing.benchmarks.comparison;

import io.ticketing.benchmarks.ChildJvm;
import io.ticketing.benchmarks.Loopback;
import io.ticketing.protocol.HostPort;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The node processes of one service in a comparison. This class is not thread-safe. */
final class MemberProcesses implements AutoCloseable {
    private static final long STOP_SECONDS = 10;

    private final List<Process> processes = new ArrayList<>();

    /** Starts a Java member with this program's JDK and class path, and discards its standard error. */
    Process start(List<String> options, Class<?> main, String argument) throws IOException {
        Process started = ChildJvm.of(options, main, argument)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        processes.add(started);
        return started;
    }

    /** Starts a server by its own command, and returns when it listens on the address. */
    void startListening(ProcessBuilder program, HostPort address, Path log) throws IOException, InterruptedException {
        Process started = program.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
        processes.add(started);
        if (!Loopback.awaitListening(started, address)) {
            throw new IOException("A server exited while starting. Its output is in " + log + ".");
        }
    }

    /** Returns the process that was started last. */
    Process latest() {
        return processes.getLast();
    }

    /** Reads the member's output until it prints "ready". */
    static void awaitReady(Process member) throws IOException {
        BufferedReader lines = member.inputReader();
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (line.equals("ready")) {
                return;
            }
        }
        throw new IOException("A member exited while starting. Check that its ports are free.");
    }

    @Override
    public void close() {
        processes.forEach(Process::destroy);
        processes.forEach(MemberProcesses::awaitEnd);
    }

    private static void awaitEnd(Process member) {
        try {
            if (!member.waitFor(STOP_SECONDS, TimeUnit.SECONDS)) {
                member.destroyForcibly();
            }
        } catch (InterruptedException interrupted) {
            member.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
