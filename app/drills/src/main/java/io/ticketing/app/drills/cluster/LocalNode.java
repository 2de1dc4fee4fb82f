package io.ticketing.app.drills.cluster;

import io.ticketing.app.operations.platform.process.CleanupGuard;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ServerSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The operating system process of one node, which can be restarted after it exits. The node also stops if the parent
 * process dies for any reason, because the node's standard input is a pipe from the parent and the node stops when that
 * pipe closes. This class is thread-safe.
 */
public final class LocalNode {
    private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);
    private static final String LAST_PORT_OPEN = "observers on ";

    private final ClusterPlan plan;
    private final int slot;
    private final NodeEvents events;
    private final Signals signals;
    private List<HostPort> raftProxyAddresses = List.of();
    private List<String> javaFlags = List.of();
    private Optional<FaultyDisk> disk = Optional.empty();
    private Optional<CleanupGuard> guard = Optional.empty();
    private @Nullable Process process;
    private NodeOutput output = new NodeOutput();
    private boolean isExitRequested;
    private Optional<NodeFailure> failure = Optional.empty();

    LocalNode(ClusterPlan plan, int slot, NodeEvents events, Signals signals) {
        this.plan = plan;
        this.slot = slot;
        this.events = events;
        this.signals = signals;
    }

    public int slot() {
        return slot;
    }

    /**
     * Sets the addresses through which the node reaches the Raft ports of all nodes, in slot order. They apply from the
     * next start.
     */
    synchronized void reachOthersVia(List<HostPort> addresses) {
        raftProxyAddresses = addresses;
    }

    synchronized void useGuard(CleanupGuard cleanup) {
        guard = Optional.of(cleanup);
    }

    synchronized void useFaultyDisk() throws IOException {
        FaultyDisk faulty = new FaultyDisk(plan.directory().resolve("disk-" + slot));
        javaFlags = List.of(faulty.prepare());
        disk = Optional.of(faulty);
    }

    /**
     * Returns the switches that make the node's disk slow or full. The result is empty unless
     * {@link LocalCluster#useFaultyDisks} was called.
     */
    public synchronized Optional<FaultyDisk> disk() {
        return disk;
    }

    /** Starts the process, unless it is already running. */
    public synchronized void start() throws IOException {
        if (isRunning()) {
            return;
        }
        ProcessBuilder builder = NodeProcessLauncher.with(plan.arguments(slot));
        builder.command().addAll(1, javaFlags);
        builder.environment()
                .put(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        if (!raftProxyAddresses.isEmpty()) {
            builder.environment()
                    .put(
                            ServerSettings.RAFT_VIA.variable(),
                            raftProxyAddresses.stream().map(HostPort::toString).collect(Collectors.joining(",")));
        }
        Process started = builder.start();
        guard.ifPresent(cleanup -> cleanup.watch(started));
        NodeOutput last = new NodeOutput();
        process = started;
        output = last;
        isExitRequested = false;
        failure = Optional.empty();
        // Use a platform thread: reading a pipe blocks the carrier of a virtual thread, and a machine may have fewer
        // carriers than nodes.
        Thread.ofPlatform().daemon().name("node-" + slot + "-words").start(() -> readOutput(started, last));
    }

    private void readOutput(Process started, NodeOutput last) {
        try (BufferedReader lines = started.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                last.add(line);
                writeToLog(line);
                if (line.startsWith(LAST_PORT_OPEN)) {
                    events.onServing(slot, started.pid());
                }
            }
        } catch (IOException closed) {
            last.add(closed.toString());
        }
        int exitCode = exitCodeOf(started);
        recordExit(started.pid(), exitCode);
        events.onExit(slot, exitCode, last.lastLines());
    }

    private synchronized void recordExit(long pid, int exitCode) {
        if (process != null && process.pid() == pid && !isExitRequested) {
            failure = Optional.of(new NodeFailure(slot, exitCode, output.summary()));
        }
    }

    /** Returns why the process exited, unless it runs or was ended by {@link #stop} or {@link #kill}. */
    public synchronized Optional<NodeFailure> failure() {
        return failure;
    }

    synchronized Problem lastOutput() {
        return AppProblem.of("cluster.output", slot, output.summary());
    }

    private void writeToLog(String line) {
        try {
            Files.writeString(
                    plan.logFile(slot),
                    line + System.lineSeparator(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException unwritable) {
            // Keep reading the node's output, because on a full disk its last lines explain why it exits.
            LOG.debug("Cannot write {}: {}", plan.logFile(slot), unwritable.toString());
        }
    }

    private static int exitCodeOf(Process ended) {
        try {
            return ended.waitFor();
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return -1;
        }
    }

    /** Returns whether the process is alive. A paused process counts as alive. */
    public synchronized boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Asks the process to stop, as SIGTERM does. */
    public synchronized void stop() {
        if (process != null) {
            isExitRequested = true;
            process.toHandle().destroy();
        }
    }

    /** Kills the process, as SIGKILL does. */
    public synchronized void kill() {
        if (process != null) {
            isExitRequested = true;
            process.toHandle().destroyForcibly();
        }
    }

    /**
     * Pauses the process with SIGSTOP.
     *
     * @throws IOException with a message for the user, if this system cannot send signals
     */
    public void pause() throws IOException {
        signal("STOP");
    }

    /**
     * Resumes the process with SIGCONT.
     *
     * @throws IOException with a message for the user, if this system cannot send signals
     */
    public void resume() throws IOException {
        signal("CONT");
    }

    /** Sends the signal only while the process is alive, because its process id may have been reused afterwards. */
    private synchronized void signal(String name) throws IOException {
        if (process != null && process.isAlive()) {
            try {
                signals.send(name, process.pid());
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Waits for the process to exit, and returns false on timeout. */
    public boolean awaitExit(long seconds) throws InterruptedException {
        Process waitedFor;
        synchronized (this) {
            waitedFor = process;
        }
        return waitedFor == null || waitedFor.waitFor(seconds, TimeUnit.SECONDS);
    }
}
