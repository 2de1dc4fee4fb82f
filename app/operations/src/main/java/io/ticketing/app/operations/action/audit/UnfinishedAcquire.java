package io.ticketing.app.operations.action.audit;

import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.protocol.Key;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * An acquire from a console that may still hold its lock, as far as the audit file tells.
 *
 * @param last the newest line of the request
 * @param fencingToken the unsigned token, or 0 if the file has no grant
 * @param answeredAt when the newest line was written, which is the time of the grant if there is a token
 */
public record UnfinishedAcquire(
        AuditLine last,
        Key key,
        long owner,
        AuditLine.Terms terms,
        long fencingToken,
        Instant askedAt,
        Instant answeredAt) {
    /** The longest wait and the longest lease together take a day and a half. */
    private static final Duration MAX_AGE = Duration.ofDays(2);

    private static final int MAX_RECALLED = 100;

    /** Returns the newest such acquires of this operator, oldest first. */
    static List<UnfinishedAcquire> among(List<AuditLine> lines, String operator, Instant now) {
        Map<String, AuditLine> first = new HashMap<>();
        Map<String, AuditLine> last = new LinkedHashMap<>();
        Set<List<String>> released = new HashSet<>();
        for (AuditLine line : lines) {
            if (line.acquire() != null && line.operator().equals(operator)) {
                first.putIfAbsent(line.id(), line);
                last.put(line.id(), line);
                // Another server, or this one after a restart, may have used the same token before.
                released.remove(List.of(line.key(), line.tokenAfter()));
            } else if (line.outcome().equals("released")) {
                released.add(List.of(line.key(), line.tokenSeen()));
            }
        }
        List<UnfinishedAcquire> all = last.values().stream()
                .filter(line -> mayHold(line) && !released.contains(List.of(line.key(), line.tokenAfter())))
                .flatMap(line -> of(first.getOrDefault(line.id(), line), line).stream())
                .filter(acquire -> isRecent(acquire.askedAt, now) && isRecent(acquire.answeredAt, now))
                .toList();
        return all.subList(Math.max(0, all.size() - MAX_RECALLED), all.size());
    }

    private static boolean isRecent(Instant time, Instant now) {
        return Duration.between(time, now).abs().compareTo(MAX_AGE) < 0;
    }

    private static boolean mayHold(AuditLine last) {
        return !last.endsLock() && Set.of("", "unknown", "granted").contains(last.outcome());
    }

    private static Optional<UnfinishedAcquire> of(AuditLine first, AuditLine last) {
        AuditLine.Terms terms = Objects.requireNonNull(last.acquire());
        try {
            return Optional.of(new UnfinishedAcquire(
                    last,
                    Key.of(last.key()),
                    Long.parseUnsignedLong(terms.owner()),
                    terms,
                    last.tokenAfter().isEmpty() ? 0 : Long.parseUnsignedLong(last.tokenAfter()),
                    Instant.parse(first.time()),
                    Instant.parse(last.time())));
        } catch (IllegalArgumentException | DateTimeException editedByHand) {
            return Optional.empty();
        }
    }

    /** Returns the request as the console lists it. The two clocks must have been read at the same moment. */
    RequestEntry entry(long id, Instant now, long nowNanos) {
        RequestEntry asked = RequestEntry.acquire(
                        id,
                        key,
                        terms.waitSeconds(),
                        terms.leaseSeconds(),
                        owner,
                        nowNanos + Duration.between(now, askedAt).toNanos())
                .withOrigin(origin ->
                        origin.withTypedOwner(!HandOwners.isByHand(owner)).recalledAs(last.id()));
        return fencingToken == 0
                ? asked
                : asked.ended(
                        new RequestStatus.Granted(fencingToken, true),
                        nowNanos + Duration.between(now, answeredAt).toNanos());
    }
}
