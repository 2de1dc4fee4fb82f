package io.ticketing.app.insight;

import io.ticketing.observer.ObservedEvent;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Who waits, in the order of arrival, as far as events have told. A bounded number; what is beyond is counted. */
final class Queues {
    private final int limit;
    private final Set<Wait> all = new LinkedHashSet<>();
    private final Map<Key, LinkedHashSet<Wait>> byKey = new HashMap<>();
    private final Map<Subject, LinkedHashSet<Wait>> byWho = new HashMap<>();
    private long leftOut;

    Queues(int limit) {
        this.limit = limit;
    }

    /** Adds a wait, or returns null at the limit. */
    @Nullable
    Wait add(ObservedEvent queued) {
        if (all.size() >= limit) {
            leftOut++;
            return null;
        }
        Wait wait = new Wait(queued);
        all.add(wait);
        wait.keys().forEach(key -> byKey.computeIfAbsent(key, _ -> new LinkedHashSet<>())
                .add(wait));
        RequestSubjects.of(wait).forEach(who -> byWho.computeIfAbsent(who, _ -> new LinkedHashSet<>())
                .add(wait));
        return wait;
    }

    /** Which wait this outcome ends, or null when its beginning was not seen. */
    @Nullable
    Wait find(ObservedEvent outcome) {
        for (Wait wait : of(outcome.keys().getFirst())) {
            if (wait.isOf(outcome)) {
                return wait;
            }
        }
        return null;
    }

    /** The waits for this key in their order. */
    Collection<Wait> of(Key key) {
        LinkedHashSet<Wait> queue = byKey.get(key);
        return queue == null ? List.of() : queue;
    }

    Collection<Wait> of(Subject who) {
        LinkedHashSet<Wait> waits = byWho.get(who);
        return waits == null ? List.of() : waits;
    }

    /** Visits the waits of this subject, of a key in their order. */
    void of(Subject subject, Consumer<Wait> visitor) {
        (subject instanceof Subject.OfKey(Key key) ? of(key) : of(subject)).forEach(visitor);
    }

    /** Visits everybody that waits, by every name. */
    void forEachWho(BiConsumer<Subject, Collection<Wait>> visitor) {
        byWho.forEach(visitor);
    }

    void remove(Wait wait) {
        all.remove(wait);
        wait.keys().forEach(key -> removeFrom(byKey, key, wait));
        RequestSubjects.of(wait).forEach(who -> removeFrom(byWho, who, wait));
    }

    private static <K> void removeFrom(Map<K, LinkedHashSet<Wait>> index, K of, Wait wait) {
        LinkedHashSet<Wait> waits = index.get(of);
        if (waits != null) {
            waits.remove(wait);
            if (waits.isEmpty()) {
                index.remove(of);
            }
        }
    }

    /** Takes out those that this finds to have ended without a word, and returns them. */
    List<Wait> removeIf(Predicate<Wait> ended) {
        List<Wait> gone = new ArrayList<>();
        for (Wait wait : all) {
            if (ended.test(wait)) {
                gone.add(wait);
            }
        }
        gone.forEach(this::remove);
        return gone;
    }

    /** Events were missed. */
    void doubt() {
        all.forEach(Wait::doubt);
    }

    Collection<Wait> all() {
        return all;
    }

    /** How many waits were not kept, since there were too many. */
    long leftOut() {
        return leftOut;
    }

    void clear() {
        all.clear();
        byKey.clear();
        byWho.clear();
        leftOut = 0;
    }
}
