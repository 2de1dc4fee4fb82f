package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Increment;
import io.ticketing.app.operations.analysis.nodes.ConnectionRefusals.Reason;
import io.ticketing.app.operations.analysis.series.Coverage;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The ledgers of the {@value #MAX_HOSTS} hosts that were active last. This class is not thread-safe. */
public final class HostAccounts {
    private static final int MAX_HOSTS = 1_000;
    private static final int MAX_CONNECTIONS = 30_000;

    /** The server reports no idle connections, so one counts as in use for this long after its last request. */
    private static final long IN_USE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** A client may take this long to restart, or to try again. */
    private static final long LINKED_NANOS = TimeUnit.SECONDS.toNanos(90);

    private final Coverage coverage;
    private final Map<String, Ledger> byHost = new BoundedMap<>(MAX_HOSTS, true);
    private final Map<String, LastRequest> byConnection = new BoundedMap<>(MAX_CONNECTIONS, true);
    private final Map<String, LastGrant> lastGrants = new BoundedMap<>(MAX_HOSTS, true);
    private final Map<String, Refused> refused = new BoundedMap<>(MAX_HOSTS, true);
    private final Map<String, Failure> lastFailures = new BoundedMap<>(MAX_HOSTS, true);
    private long countedNanos = Long.MAX_VALUE;

    private record LastRequest(Ledger ledger, long atNanos) {}

    private record LastGrant(Key key, long atNanos) {}

    /** The refused handshakes of a host, which continue until it is served during a long pause in them. */
    private record Refused(long sinceNanos, long lastNanos) {}

    /**
     * The last time that a host's request failed, or that its connection was refused.
     *
     * @param key the key of that request, or the last one that the host was granted
     */
    public record Failure(String host, Key key, long atNanos) {}

    HostAccounts(Coverage coverage) {
        this.coverage = coverage;
    }

    public Ledger of(String host) {
        Ledger ledger = byHost.get(host);
        if (ledger == null) {
            ledger = new Ledger(coverage);
            byHost.put(host, ledger);
        }
        return ledger;
    }

    void noteRequest(String address, Client client, long atNanos) {
        byConnection.put(address, new LastRequest(of(client.host()), atNanos));
    }

    void granted(String host, Key key, long atNanos) {
        lastGrants.put(host, new LastGrant(key, atNanos));
    }

    /** Returns the hosts that have been granted a key. */
    public Set<String> granted() {
        return Set.copyOf(lastGrants.keySet());
    }

    void failed(String host, Key key, long atNanos) {
        if (!host.isEmpty()) {
            lastFailures.put(host, new Failure(host, key, atNanos));
        }
    }

    void refusedConnections(Increment more) {
        String host = more.host();
        of(host).add(Item.REFUSED_CONNECTIONS, more.count(), more.toNanos());
        LastGrant grant = lastGrants.get(host);
        // A host that has never had a lock may be a scanner or a health check, and so is no client that fails.
        if (grant == null || host.isEmpty()) {
            return;
        }
        if (more.reason() == Reason.LIMIT) {
            failed(host, grant.key(), more.toNanos());
        } else {
            long sinceNanos = Optional.ofNullable(refused.get(host))
                    .filter(run ->
                            more.toNanos() - run.lastNanos() <= LINKED_NANOS || grant.atNanos() < run.lastNanos())
                    .map(Refused::sinceNanos)
                    .orElse(more.fromNanos());
            refused.put(host, new Refused(sinceNanos, more.toNanos()));
        }
    }

    /** Returns the last failures of each host that has had one since this instant. */
    public List<Failure> failuresSince(long nanos) {
        return Stream.concat(
                        lastFailures.values().stream(),
                        refused.entrySet().stream().flatMap(each -> lockOutOf(each.getKey(), each.getValue()).stream()))
                .filter(last -> last.atNanos() >= nanos)
                .toList();
    }

    /** Refused handshakes are a host's failures only if they began when its grants stopped. Otherwise a forgotten process would page. */
    private Optional<Failure> lockOutOf(String host, Refused run) {
        return Optional.ofNullable(lastGrants.get(host))
                .filter(grant -> Math.abs(run.sinceNanos() - grant.atNanos()) <= LINKED_NANOS
                        && run.lastNanos() - grant.atNanos() >= IN_USE_NANOS)
                .map(grant -> new Failure(host, grant.key(), run.lastNanos()));
    }

    void countConnections(long nowNanos) {
        byConnection.values().removeIf(last -> nowNanos - last.atNanos() > IN_USE_NANOS);
        long fromNanos = Math.min(countedNanos, nowNanos);
        for (LastRequest last : byConnection.values()) {
            last.ledger().spread(Item.CONNECTION_NANOS, 1, fromNanos, nowNanos);
        }
        countedNanos = nowNanos;
    }

    /** Returns the accounts of the hosts that were active in this window, in no particular order. */
    List<ClientBalance> balances(TimeWindow window, long nowNanos) {
        return byHost.entrySet().stream()
                .map(each -> new ClientBalance(
                        each.getKey(), each.getValue().balance(window.beginNanos(nowNanos), nowNanos)))
                .filter(client -> Stream.of(Item.values())
                        .anyMatch(item -> item != Item.OBSERVED_NANOS
                                && client.balance().recent().get(item) > 0))
                .toList();
    }
}
