package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.operations.analysis.grouping.PatternDetector;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sorts the clients' requests and holds by their patterns of keys. The relay drops its oldest entries whatever their keys,
 * so fast traffic pushes a slow job out of its record. This class therefore keeps the newest entries of each pattern.
 */
final class PatternRecord {
    /** An acquire that follows a fault or a time-out this soon may be the client's reaction to it. */
    static final Duration REACTION = Duration.ofSeconds(2);

    /** So many of a client's earlier time-outs are searched for the one to which it reacts. */
    private static final int LOOK_BACK = 100;

    private static final int KEPT_ENTRIES = 100;
    private static final int KEPT_PATTERNS = 200;

    private final List<Period> unread = new ArrayList<>();
    private Map<KeyPattern, Entries> kept = Map.of();
    private long readNanos = Long.MIN_VALUE;

    /** An acquire, and whether its client had just timed out on other keys. */
    record Request(int client, Wait acquire, boolean followsTimeOut) {}

    record Period(long fromNanos, long toNanos) {}

    /** The entries of one pattern, each list with the oldest first. */
    static final class Entries {
        final List<Request> requests = new ArrayList<>();
        final List<Hold> holds = new ArrayList<>();

        /** How many earlier requests were read, but are no longer in the list. */
        int forgotten;

        int acquires() {
            return forgotten + requests.size();
        }

        private Entries newestUntil(long nanos) {
            List<Request> ended = requests.stream()
                    .filter(request -> endOf(request.acquire()) <= nanos)
                    .toList();
            Entries newest = new Entries();
            newest.requests.addAll(last(ended));
            newest.holds.addAll(
                    last(holds.stream().filter(hold -> endOf(hold) <= nanos).toList()));
            newest.forgotten = forgotten + ended.size() - newest.requests.size();
            return newest;
        }

        private static <T> List<T> last(List<T> entries) {
            return entries.subList(Math.max(0, entries.size() - KEPT_ENTRIES), entries.size());
        }
    }

    /** Returns the entries of each pattern that has been asked for. */
    Map<KeyPattern, Entries> read(ClientActivity activity, long nowNanos) {
        boolean isComplete = activity.omitted() == 0;
        long sinceNanos = isComplete ? Long.MIN_VALUE : readNanos;
        Map<KeyPattern, Entries> earlier = isComplete ? Map.of() : kept;
        if (activity.completeNanos() > readNanos && !earlier.isEmpty()) {
            unread.add(new Period(readNanos, activity.completeNanos()));
        }

        PatternDetector detector = activity.patterns();
        // The detector may merge patterns while it meets new keys, so it first meets them all.
        Stream.concat(
                        earlier.values().stream()
                                .flatMap(entries -> entries.requests.stream())
                                .map(Request::acquire),
                        activity.clients().stream().flatMap(client -> client.waits().stream()))
                .forEach(wait -> wait.keys().forEach(detector::of));
        Filing filing = new Filing(detector, new HashMap<>());
        earlier.forEach(filing::addEarlier);
        for (Client client : activity.clients()) {
            requestsOf(client).stream()
                    .filter(request -> endOf(request.acquire()) > sinceNanos)
                    .forEach(request -> filing.add(request, _ -> true));
            client.holds().stream()
                    .filter(hold -> endOf(hold) > sinceNanos)
                    .forEach(hold -> filing.add(hold, _ -> true));
        }
        Map<KeyPattern, Entries> all = filing.sorted();
        keep(all, nowNanos);
        return all;
    }

    /** Returns the periods whose entries the relay dropped between two readings. */
    List<Period> unread() {
        return List.copyOf(unread);
    }

    private void keep(Map<KeyPattern, Entries> all, long nowNanos) {
        readNanos = nowNanos;
        kept = all.entrySet().stream()
                .sorted(Comparator.comparingInt(each -> -each.getValue().acquires()))
                .limit(KEPT_PATTERNS)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().newestUntil(nowNanos)));
    }

    private static long endOf(Wait wait) {
        return wait.endNanos().orElse(Long.MAX_VALUE);
    }

    private static long endOf(Hold hold) {
        return hold.releasedNanos().orElse(hold.leaseEndNanos());
    }

    private static List<Request> requestsOf(Client client) {
        List<Request> requests = new ArrayList<>();
        Deque<Wait> timeOuts = new ArrayDeque<>();
        for (Wait wait : client.waits()) {
            timeOuts.removeIf(earlier -> wait.startNanos() - endOf(earlier) > REACTION.toNanos());
            boolean follows = timeOuts.stream()
                    .anyMatch(earlier -> !earlier.keys().equals(wait.keys())
                            && endOf(earlier) - wait.startNanos() <= REACTION.toNanos());
            requests.add(new Request(client.id(), wait, follows));
            if (wait.outcome() == WaitOutcome.TIMED_OUT) {
                timeOuts.addLast(wait);
            }
            if (timeOuts.size() > LOOK_BACK) {
                timeOuts.removeFirst();
            }
        }
        return requests;
    }

    private record Filing(PatternDetector detector, Map<KeyPattern, Entries> byPattern) {
        /** The keys are filed anew, because their pattern may have changed. */
        void addEarlier(KeyPattern pattern, Entries entries) {
            entries.requests.forEach(request -> add(request, pattern::matches));
            entries.holds.forEach(hold -> add(hold, pattern::matches));
            entries.requests.stream()
                    .flatMap(request -> entriesOf(request.acquire().keys(), pattern::matches))
                    .findFirst()
                    .ifPresent(heir -> heir.forgotten += entries.forgotten);
        }

        void add(Request request, Predicate<Key> chosen) {
            entriesOf(request.acquire().keys(), chosen).forEach(entries -> entries.requests.add(request));
        }

        void add(Hold hold, Predicate<Key> chosen) {
            entriesOf(hold.keys(), chosen).forEach(entries -> entries.holds.add(hold));
        }

        private Stream<Entries> entriesOf(List<Key> keys, Predicate<Key> chosen) {
            return keys.stream()
                    .filter(chosen)
                    .map(detector::of)
                    .distinct()
                    .map(pattern -> byPattern.computeIfAbsent(pattern, _ -> new Entries()));
        }

        Map<KeyPattern, Entries> sorted() {
            byPattern.values().removeIf(entries -> entries.requests.isEmpty());
            for (Entries entries : byPattern.values()) {
                entries.requests.sort(
                        Comparator.comparingLong(request -> request.acquire().startNanos()));
                entries.holds.sort(Comparator.comparingLong(Hold::grantedNanos));
            }
            return byPattern;
        }
    }
}
