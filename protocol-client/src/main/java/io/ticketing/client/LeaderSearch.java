package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Looks for the leader among the configured addresses after a redirect. Each round tries every address once. There are
 * several rounds, because one address can lead to several nodes, as a load balancer does. Use it only on the client's
 * event loop.
 */
final class LeaderSearch {
    /**
     * How long all addresses must redirect to the same leader before the search fails. Followers still name a dead
     * leader until their election timeout ends, so this time is longer than the default election timeout.
     */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    /** The size of the largest cluster, which is the number of attempts that follow each other without a pause. */
    private static final int MAX_NODES = 5;

    private static final long PAUSE_STEP_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 250;

    private final List<HostPort> addresses;
    private final Set<HostPort> triedInRound = new HashSet<>();
    /** The addresses whose latest connection ended with a redirect to {@link #leader}. */
    private final Set<HostPort> redirecting = new HashSet<>();

    private @Nullable NodeName leader;
    private long startNanos;
    private long redirects;

    LeaderSearch(List<HostPort> addresses) {
        this.addresses = new ArrayList<>(addresses);
    }

    void add(HostPort address) {
        addresses.add(address);
    }

    /** Returns whether this round has tried every address. */
    boolean hasTriedAll() {
        return triedInRound.containsAll(addresses);
    }

    /** Records a redirect. A redirect to another leader than before starts a new round, but does not reset the pauses. */
    void redirected(HostPort from, NodeName to, long nowNanos) {
        if (!to.equals(leader)) {
            leader = to;
            startNanos = nowNanos;
            triedInRound.clear();
            redirecting.clear();
        }
        redirects++;
        triedInRound.add(from);
        redirecting.add(from);
    }

    /** Records a connection that failed or ended without a redirect. The leader may still be at that address. */
    void failed(HostPort address) {
        triedInRound.add(address);
        redirecting.remove(address);
    }

    /**
     * Returns the next address to try after a redirect from {@code last}. That is the likely address unless this round
     * has tried it already, so a wrong hint cannot hide the other addresses.
     */
    HostPort next(HostPort last, Optional<HostPort> likely) {
        if (hasTriedAll()) {
            triedInRound.clear();
            triedInRound.add(last);
        }
        return likely.filter(address -> addresses.contains(address) && !triedInRound.contains(address))
                .orElseGet(() -> untriedAfter(last));
    }

    private HostPort untriedAfter(HostPort last) {
        int start = addresses.indexOf(last);
        for (int step = 1; step < addresses.size(); step++) {
            HostPort address = addresses.get((start + step) % addresses.size());
            if (!triedInRound.contains(address)) {
                return address;
            }
        }
        return last;
    }

    /** Returns the pause before the next attempt. It is zero for the first attempts, and then grows to 250 ms. */
    Duration pause() {
        long paced = Math.max(0, redirects - Math.max(MAX_NODES, addresses.size()));
        return Duration.ofMillis(Math.min(MAX_PAUSE_MILLIS, paced * PAUSE_STEP_MILLIS));
    }

    /** Returns the leader if every address has redirected to it, so that it seems to be at none of them. */
    Optional<NodeName> missingLeader() {
        return redirecting.containsAll(addresses) ? Optional.ofNullable(leader) : Optional.empty();
    }

    /** Returns whether the leader is missing, and has been looked for long enough. */
    boolean hasFailed(long nowNanos) {
        return missingLeader().isPresent() && nowNanos - startNanos >= PATIENCE.toNanos();
    }

    void reset() {
        leader = null;
        redirects = 0;
        triedInRound.clear();
        redirecting.clear();
    }
}
