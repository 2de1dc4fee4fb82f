package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Durations;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Ledger;
import io.ticketing.app.operations.analysis.ledger.Meter;
import io.ticketing.app.operations.analysis.locks.InsightLimits;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.periods.Minutes;
import io.ticketing.app.operations.analysis.series.TimeWindow;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds all ledgers of the account, and selects those that a request is booked in. This class is not thread-safe. */
final class Books {
    private static final int MAX_METERS = 32;

    final Ledger server;
    final HostAccounts hosts;
    final PatternAccounts patterns;
    final KeyAccounts keys;
    final Minutes minutes = new Minutes();
    private final List<TimeWindow> windows;
    private final Map<Long, Meter> metersByWindow = new BoundedMap<>(MAX_METERS, true);

    Books(LockTracker tracker, InsightLimits limits) {
        server = new Ledger(tracker.coverage(), TimeWindow.HOUR);
        hosts = new HostAccounts(tracker.coverage());
        patterns = new PatternAccounts(tracker, minutes);
        keys = new KeyAccounts(patterns, tracker.coverage(), limits.keys());
        windows = limits.windows();
    }

    /** The ledgers of one request: the server's, its host's, and that of each of its patterns and keys. */
    final class Entry {
        private final List<Cut> cuts;
        private final @Nullable Ledger host;
        private final @Nullable String hostName;
        private final boolean isByHand;

        private Entry(List<Cut> cuts, @Nullable String hostName, boolean isByHand) {
            this.cuts = cuts;
            this.hostName = hostName;
            this.host = hostName == null ? null : hosts.of(hostName);
            this.isByHand = isByHand;
        }

        /** Returns the entry for the lease and the length of a hold. Keys and patterns keep those of a person apart. */
        Entry forHold(boolean isByHand) {
            return isByHand ? new Entry(cuts, hostName, true) : this;
        }

        List<Cut> cuts() {
            return cuts;
        }

        void add(Item item, long amount, long atNanos) {
            server.add(item, amount, atNanos);
            for (Meter meter : metersByWindow.values()) {
                meter.add(item, amount, atNanos);
            }
            for (Cut cut : cuts) {
                if (isByHand) {
                    cut.ledger().addByHand(item, amount, atNanos);
                } else {
                    cut.ledger().add(item, amount, atNanos);
                }
            }
            if (host != null) {
                host.add(item, amount, atNanos);
            }
            if (minutes.takes(item)) {
                minutes.add(item, (double) amount, patterns(), hostName, atNanos);
            }
        }

        private List<KeyPattern> patterns() {
            List<KeyPattern> all = new ArrayList<>(1);
            for (Cut cut : cuts) {
                if (cut instanceof PatternAccount account) {
                    all.add(account.pattern());
                }
            }
            return all;
        }

        void count(Item item, long atNanos) {
            add(item, 1, atNanos);
        }

        void spread(Item item, double amount, long fromNanos, long toNanos) {
            if (amount != 0) {
                server.spread(item, amount, fromNanos, toNanos);
                for (Cut cut : cuts) {
                    cut.ledger().spread(item, amount, fromNanos, toNanos);
                }
                if (host != null) {
                    host.spread(item, amount, fromNanos, toNanos);
                }
                if (minutes.takes(item)) {
                    minutes.spread(item, amount, patterns(), hostName, fromNanos, toNanos);
                }
            }
        }

        /** Hosts have no percentiles, which would take much memory. */
        void sample(Function<Ledger, Durations> kind, long nanos, long atNanos) {
            kind.apply(server).add(nanos, atNanos, windows);
            for (Cut cut : cuts) {
                kind.apply(cut.ledger()).add(nanos, atNanos, windows);
            }
        }

        /** Adds to the weight by which the keys are kept and judged. */
        void weigh(long lostNanos) {
            for (Cut cut : cuts) {
                cut.weigh(lostNanos);
            }
        }
    }

    /** Returns the entry of a request that was in somebody's way or had to wait. Its keys get ledgers of their own. */
    Entry ofContended(List<Key> wanted, @Nullable Client client) {
        wanted.forEach(keys::open);
        return of(wanted, client);
    }

    /**
     * Returns the entry of a request that goes on waiting. Such requests are booked again and again, and would take
     * turns at closing each other's accounts if they could.
     */
    Entry ofWaiting(List<Key> wanted, @Nullable Client client) {
        wanted.forEach(keys::openIfRoom);
        return of(wanted, client);
    }

    /** Returns the entry of a request. Its client is null if it is unknown or is not to be booked. */
    Entry of(List<Key> wanted, @Nullable Client client) {
        List<Cut> cuts = new ArrayList<>(2);
        for (Key key : wanted) {
            Optional<KeyAccount> own = keys.of(key);
            if (own.isPresent()) {
                cuts.add(own.get());
            }
            PatternAccount pattern = own.isPresent() ? own.get().patternAccount() : patterns.of(key);
            if (!cuts.contains(pattern)) {
                cuts.add(pattern);
            }
        }
        return new Entry(cuts, client == null ? null : client.host(), false);
    }

    Meter meter(long windowNanos, long sinceNanos) {
        return metersByWindow.computeIfAbsent(windowNanos, _ -> new Meter(windowNanos, sinceNanos));
    }

    /** Keeps a period out of what is usual for a cut, for its pattern, for its hosts and for the server. */
    void markUnusual(Cut cut, long sinceNanos, long nowNanos) {
        // The clients of traffic that has stopped were last seen before the change.
        Stream<Ledger> ofHosts = cut.patternAccount()
                .clientsSince(sinceNanos - TimeWindow.MINUTE.nanos())
                .map(client -> hosts.of(client.host()));
        Stream.concat(Stream.of(cut.ledger(), cut.patternAccount().ledger(), server), ofHosts)
                .distinct()
                .forEach(ledger -> ledger.markUnusual(sinceNanos, nowNanos));
    }
}
