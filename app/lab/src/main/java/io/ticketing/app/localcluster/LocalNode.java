package io.ticketing.app.localcluster;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ServerSettings;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node as a process, which can be started again when it has ended. It ends with this process too, whatever ends that: its
 * standard input is a pipe from here, and it stops when that closes. Thread-safe.
 */
public final class LocalNode {
    private static final Logger LOG = LoggerFactory.getLogger(LocalNode.class);
    private static final String LAST_PORT_OPEN = "observers on ";
    private static final int KEPT_LINES = 12;

    private final ClusterPlan plan;
    private final int slot;
    private final NodeEvents events;
    private final Signals signals;
    private List<HostPort> detours = List.of();
    private List<String> javaFlags = List.of();
    private Optional<FaultyDisk> disk = Optional.empty();
    private @Nullable Process process;

    LocalNode(ClusterPlan plan, int slot, NodeEvents events, Signals signals) {
        this.plan = plan;
        this.slot = slot;
        this.events = events;
        this.signals = signals;
    }

    /** Its place in the cluster. */
    public int slot() {
        return slot;
    }

    /** From the next start on it reaches the others' logs here, in slot order. */
    synchronized void reachOthersVia(List<HostPort> addresses) {
        detours = addresses;
    }

    synchronized void useFaultyDisk() throws IOException {
        FaultyDisk faulty = new FaultyDisk(plan.directory().resolve("disk-" + slot));
        javaFlags = List.of(faulty.prepare());
        disk = Optional.of(faulty);
    }

    /** Empty unless its cluster was told {@link LocalCluster#useFaultyDisks}. */
    public synchronized Optional<FaultyDisk> disk() {
        return disk;
    }

    /** Starts it; does nothing while it runs. */
    public synchronized void start() throws IOException {
        if (isRunning()) {
            return;
        }
        ProcessBuilder builder = Program.with(plan.arguments(slot));
        builder.command().addAll(1, javaFlags);
        builder.environment()
                .put(IdentityFingerprint.VARIABLE, plan.fingerprint().toString());
        if (!detours.isEmpty()) {
            builder.environment()
                    .put(
                            ServerSettings.RAFT_VIA.variable(),
                            detours.stream().map(HostPort::toString).collect(Collectors.joining(",")));
        }
        Process started = builder.start();
        process = started;
        // Reading a pipe blocks the carrier of a virtual thread, and a machine may have fewer of those than nodes.
        Thread.ofPlatform().daemon().name("node-" + slot + "-words").start(() -> listen(started));
    }

    private void listen(Process started) {
        ArrayDeque<String> last = new ArrayDeque<>();
        try (BufferedReader lines = started.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                keep(line, last);
                if (line.startsWith(LAST_PORT_OPEN)) {
                    events.serves(slot, started.pid());
                }
            }
        } catch (IOException closed) {
            last.add(closed.toString());
        }
        events.ended(slot, exitCodeOf(started), List.copyOf(last));
    }

    private void keep(String line, ArrayDeque<String> last) {
        if (last.size() == KEPT_LINES) {
            last.remove();
        }
        last.add(line);
        try {
            Files.writeString(
                    plan.logFile(slot),
                    line + System.lineSeparator(),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException unwritable) {
            // The node must still be heard: its last words say why it ends on a full disk.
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

    /** Whether its process lives; a paused one does. */
    public synchronized boolean isRunning() {
        return process != null && process.isAlive();
    }

    /** Asks it to stop, as SIGTERM does. */
    public synchronized void stop() {
        if (process != null) {
            process.toHandle().destroy();
        }
    }

    /** Ends it at once, as SIGKILL does. */
    public synchronized void kill() {
        if (process != null) {
            process.toHandle().destroyForcibly();
        }
    }

    /**
     * Holds it still, as SIGSTOP does.
     *
     * @throws IOException with a sentence for people, where that cannot be done
     */
    public void pause() throws IOException {
        signal("STOP");
    }

    /**
     * Lets it go on after a pause.
     *
     * @throws IOException with a sentence for people, where that cannot be done
     */
    public void resume() throws IOException {
        signal("CONT");
    }

    /** To no process that has ended: its number may be another's by now. */
    private synchronized void signal(String name) throws IOException {
        if (process != null && process.isAlive()) {
            try {
                signals.send(name, process.pid());
            } catch (InterruptedException stopping) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Whether it ended within the time. */
    public boolean awaitEnd(long seconds) throws InterruptedException {
        Process waitedFor;
        synchronized (this) {
            waitedFor = process;
        }
        return waitedFor == null || waitedFor.waitFor(seconds, TimeUnit.SECONDS);
    }
}
