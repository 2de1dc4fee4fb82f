package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Collects what becomes of the keys of one force release. This class is not thread-safe. */
final class FollowedRelease {
    private final Map<Key, Grants> byKey = new HashMap<>();

    /** A batch names its keys only with its first results, which the grants may overtake. */
    private final List<ReportedEvent> earlyGrants = new ArrayList<>();

    /** What has become of a queue, from the best case to the worst. */
    enum Progress {
        EMPTY,
        MOVING,
        UNKNOWN,
        STANDING
    }

    /**
     * The state of the released keys at one moment.
     *
     * @param successors for each key that was granted again, the address of the first client that got it
     * @param progress the progress of the worst queue
     * @param standing the number of keys that have waiters and are still with their first successor
     */
    record Outcome(List<String> successors, Progress progress, long standing, long grants, long waiters) {}

    private static final class Grants {
        final long releasedToken;
        long count;

        @Nullable
        ReportedEvent first;

        Grants(long releasedToken) {
            this.releasedToken = releasedToken;
        }
    }

    /** Follows the keys of this request.  */
    void follow(RequestEntry entry) {
        boolean namesItsKeys =
                entry.kind() == RequestEntry.Kind.FORCE_RELEASE || entry.status() instanceof RequestStatus.Batch;
        if (byKey.isEmpty() && namesItsKeys) {
            entry.singleRequests().forEach(each -> byKey.put(each.key(), new Grants(each.fencingToken())));
            earlyGrants.forEach(this::accept);
            earlyGrants.clear();
        }
    }

    void accept(ReportedEvent event) {
        if (event.kind() != ObservedEvent.Kind.GRANTED) {
            return;
        }
        if (byKey.isEmpty()) {
            earlyGrants.add(event);
        }
        for (Key key : event.keys()) {
            Grants grants = byKey.get(key);
            if (grants != null && Long.compareUnsigned(event.fencingToken(), grants.releasedToken) > 0) {
                grants.count++;
                grants.first = Objects.requireNonNullElse(grants.first, event);
            }
        }
    }

    Outcome outcomeOf(List<Key> released, LiveKeys now) {
        List<Grants> grants = released.stream()
                .flatMap(key -> Stream.ofNullable(byKey.get(key)))
                .toList();
        List<ReportedKey> queued = released.stream()
                .flatMap(key -> now.state(key).stream())
                .filter(key -> key.waiters() > 0)
                .toList();
        List<Progress> queues = queued.stream().map(this::progressOf).toList();
        return new Outcome(
                grants.stream()
                        .flatMap(each -> Stream.ofNullable(each.first))
                        .map(ReportedEvent::address)
                        .toList(),
                queues.stream().max(Comparator.naturalOrder()).orElse(Progress.EMPTY),
                Collections.frequency(queues, Progress.STANDING),
                grants.stream().mapToLong(each -> each.count).sum(),
                queued.stream().mapToLong(ReportedKey::waiters).sum());
    }

    private Progress progressOf(ReportedKey key) {
        Grants grants = byKey.get(key.key());
        if (grants == null || grants.first == null) {
            return Progress.UNKNOWN;
        }
        if (grants.count > 1) {
            return Progress.MOVING;
        }
        ObservedHolder holder = key.holder();
        return holder != null && holder.fencingToken() == grants.first.fencingToken()
                ? Progress.STANDING
                : Progress.UNKNOWN;
    }
}
