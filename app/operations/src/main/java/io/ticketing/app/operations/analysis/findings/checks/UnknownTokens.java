package io.ticketing.app.operations.analysis.findings.checks;

import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.observer.ReportedEvent;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The releases whose fencing tokens a server process has never issued. A process counts its tokens up by one, from the
 * time of its start in microseconds or else from 1. So a token shows whether an older process can have issued it, but not
 * whether that process was this server's.
 */
final class UnknownTokens {
    /** Separates the tokens that began at a clock's time from those that were counted from 1 or made up. */
    private static final long MIN_CLOCK_TOKEN = 10_000_000_000L;

    private final NavigableMap<Long, ReportedEvent> byToken = new TreeMap<>();
    private long firstIssued = Long.MAX_VALUE;
    private long lastIssued;

    void issued(long token) {
        firstIssued = Math.min(firstIssued, token);
        lastIssued = Math.max(lastIssued, token);
    }

    /** Records a release that was not current. One with a token of this process is merely late or repeated. */
    void refused(ReportedEvent release) {
        long token = release.fencingToken();
        if ((token < firstIssued || token > lastIssued) && byToken.size() < KeysByClient.MAX_LISTED) {
            byToken.putIfAbsent(token, release);
        }
    }

    static boolean isFromClock(long token) {
        return token >= MIN_CLOCK_TOKEN;
    }

    /**
     * Returns the releases whose tokens an older process may have issued. Such tokens are closer to each other than to
     * the tokens of this process, unlike mistyped ones. Probes and keep-alives repeat one token, and so have no neighbour.
     *
     * @param highestToken the token that the server reports as its highest, which it has even before its first grant
     */
    List<ReportedEvent> ofOlderProcess(long highestToken) {
        long own = isFromClock(highestToken) ? Math.min(firstIssued, highestToken) : Math.max(lastIssued, highestToken);
        NavigableMap<Long, ReportedEvent> possible = isFromClock(own)
                ? byToken.subMap(MIN_CLOCK_TOKEN, true, own, false)
                : byToken.subMap(own, false, MIN_CLOCK_TOKEN, false);
        return possible.values().stream()
                .filter(release -> hasNeighbour(release, possible, Math.abs(own - release.fencingToken())))
                .toList();
    }

    /** Two tokens for one key are no neighbours, because a key has only one holder when its server stops. */
    private static boolean hasNeighbour(ReportedEvent release, NavigableMap<Long, ReportedEvent> all, long within) {
        long token = release.fencingToken();
        return Stream.of(all.lowerEntry(token), all.higherEntry(token))
                .filter(Objects::nonNull)
                .anyMatch(other -> Math.abs(other.getKey() - token) < within
                        && !other.getValue().keys().equals(release.keys()));
    }
}
