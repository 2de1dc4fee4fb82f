package io.ticketing.app.operations.analysis.serverstatus;

import io.ticketing.app.operations.analysis.serverstatus.ServerStatus.Obstacle;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.settings.ConnectionSettings;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest status of each saved server, and decides which servers are checked next. It has no timer: checks
 * start only in {@link #advance}, so they stop when no page shows them. This class is thread-safe and never blocks.
 */
public final class StatusBoard {
    static final int MAX_RUNNING = 8;
    static final Duration VISIBLE_INTERVAL = Duration.ofSeconds(30);

    /** The interval for servers that are scrolled out of view, and for those whose check starts a program. */
    static final Duration SLOW_INTERVAL = Duration.ofMinutes(5);

    /**
     * After this many tunnels have failed, only those that have worked are tried. Different SSH hosts may share
     * a jump host, and tools such as fail2ban block an address after about five failed logins.
     */
    static final int MAX_FAILED_TUNNELS = 2;

    private final Check check;
    private final Executor background;
    private final InstantSource clock;
    private final Map<ConnectionSettings, Entry> entries = new HashMap<>();
    private final Set<Tunnel> failedTunnels = new HashSet<>();
    private final Set<Tunnel> workingTunnels = new HashSet<>();

    /** The entries whose check is running, also those of servers that are no longer saved. */
    private final Set<Entry> running = new HashSet<>();

    /** Checks one server. */
    @FunctionalInterface
    public interface Check {
        /** Blocks until the status is known. It never asks the user anything. */
        ServerStatus of(Profile server) throws InterruptedException;

        /** Is told that the user has opened a server, whose token later checks may use. It must not block. */
        default void opened(Target target) {}
    }

    /** A status, and when it was found. The time is that of the wall clock, which also runs while a laptop sleeps. */
    public record Result(ServerStatus status, Instant at) {}

    private static final class Entry {
        final Tunnel tunnel;

        @Nullable
        Result result;

        boolean isRequested;

        Entry(Profile server) {
            tunnel = server.target().map(Target::tunnel).orElse(Tunnel.NONE);
        }
    }

    /**
     * Creates a board that knows no status yet.
     *
     * @param background runs each check on a thread of its own
     */
    public StatusBoard(Check check, Executor background, InstantSource clock) {
        this.check = check;
        this.background = background;
        this.clock = clock;
    }

    /** Returns the server's latest status, or empty before its first check has ended. */
    public synchronized Optional<Result> resultOf(Profile server) {
        return Optional.ofNullable(entries.get(server.access())).flatMap(entry -> Optional.ofNullable(entry.result));
    }

    /** Returns the time to which the ages of results refer. */
    public Instant now() {
        return clock.instant();
    }

    /**
     * Starts the checks that are due, as far as the limits allow: first those of the visible servers, then the oldest.
     *
     * @param saved all saved servers; the results of others are dropped
     */
    public synchronized void advance(List<Profile> saved, Collection<Profile> visible) {
        entries.keySet().retainAll(accessOf(saved));
        Set<ConnectionSettings> shown = accessOf(visible);
        Instant now = clock.instant();
        List<Profile> due = saved.stream()
                .filter(server -> isDue(entryOf(server), shown.contains(server.access()), now))
                .sorted(Comparator.comparing((Profile server) -> !shown.contains(server.access()))
                        .thenComparing(
                                server -> resultOf(server).map(Result::at).orElse(Instant.MIN)))
                .toList();
        due.forEach(this::startIfAllowed);
    }

    /** Makes every server due, including those whose tunnel has failed. Call it only when the user asks for it. */
    public synchronized void checkAgain() {
        failedTunnels.clear();
        entries.values().forEach(entry -> entry.isRequested = true);
    }

    /**
     * Notes that the user has opened a server, and may have typed a token or a passphrase or confirmed a tunnel for it.
     * The servers that were waiting for the user become due. Failed tunnels other than this server's stay paused.
     */
    public synchronized void opened(Target target) {
        check.opened(target);
        failedTunnels.remove(target.tunnel());
        for (Entry entry : entries.values()) {
            Result last = entry.result;
            entry.isRequested |= last != null
                    && (last.status().isTunnelFailure()
                            ? entry.tunnel.equals(target.tunnel())
                            : last.status() instanceof ServerStatus.NotChecked);
        }
    }

    private static Set<ConnectionSettings> accessOf(Collection<Profile> servers) {
        return servers.stream().map(Profile::access).collect(Collectors.toSet());
    }

    private Entry entryOf(Profile server) {
        return entries.computeIfAbsent(server.access(), _ -> new Entry(server));
    }

    private static boolean isDue(Entry entry, boolean isVisible, Instant now) {
        Result last = entry.result;
        if (entry.isRequested || last == null) {
            return true;
        }
        Duration interval = isVisible && !entry.tunnel.startsProgram() ? VISIBLE_INTERVAL : SLOW_INTERVAL;
        boolean isOld = Duration.between(last.at(), now).abs().compareTo(interval) >= 0;
        return switch (last.status()) {
            case ServerStatus.Answered _, ServerStatus.Unreachable _, ServerStatus.Refused _ -> isOld;
            case ServerStatus.TunnelFailed _, ServerStatus.NotChecked _ -> false;
        };
    }

    private void startIfAllowed(Profile server) {
        Entry entry = entryOf(server);
        boolean mustWaitForProgram =
                entry.tunnel.startsProgram() && running.stream().anyMatch(other -> other.tunnel.startsProgram());
        if (running.contains(entry) || running.size() >= MAX_RUNNING || mustWaitForProgram) {
            return;
        }
        entry.isRequested = false;
        if (isPaused(entry.tunnel)) {
            entry.result = new Result(new ServerStatus.NotChecked(Obstacle.TUNNELS_PAUSED), clock.instant());
            return;
        }
        running.add(entry);
        background.execute(() -> run(server, entry));
    }

    private boolean isPaused(Tunnel tunnel) {
        return tunnel.startsProgram()
                && (failedTunnels.contains(tunnel)
                        || (failedTunnels.size() >= MAX_FAILED_TUNNELS && !workingTunnels.contains(tunnel)));
    }

    private void run(Profile server, Entry entry) {
        try {
            keep(entry, check.of(server));
        } catch (InterruptedException closing) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error bug) {
            Bugs.report("the check of " + server.name(), bug);
            keep(entry, new ServerStatus.Refused(Problem.from(bug)));
        } finally {
            release(entry);
        }
    }

    private synchronized void keep(Entry entry, ServerStatus status) {
        entry.result = new Result(status, clock.instant());
        if (entry.tunnel.startsProgram() && status.isTunnelFailure()) {
            failedTunnels.add(entry.tunnel);
        } else if (entry.tunnel.startsProgram() && status instanceof ServerStatus.Answered) {
            workingTunnels.add(entry.tunnel);
        }
    }

    private synchronized void release(Entry entry) {
        running.remove(entry);
    }
}
