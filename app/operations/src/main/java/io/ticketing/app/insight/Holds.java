package io.ticketing.app.insight;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The grants that stand, by token, as far as events have told. A bounded number: the oldest is given up. */
final class Holds {
    private final int limit;
    private final LinkedHashMap<Long, Hold> byToken = new LinkedHashMap<>();
    private long leftOut;

    Holds(int limit) {
        this.limit = limit;
    }

    /** Notes a grant; returns one of the same token that never was seen to end, if there is one. */
    @Nullable
    Hold add(Hold hold) {
        Hold before = byToken.put(hold.fencingToken(), hold);
        if (byToken.size() > limit) {
            var _ = byToken.pollFirstEntry();
            leftOut++;
        }
        return before;
    }

    /** Ends the grant of this token; null when its beginning was not seen. */
    @Nullable
    Hold remove(long fencingToken) {
        return byToken.remove(fencingToken);
    }

    /** Takes out those that this finds to have ended without a word, and returns them. */
    List<Hold> removeIf(Predicate<Hold> ended) {
        List<Hold> gone = new ArrayList<>();
        for (Map.Entry<Long, Hold> entry : byToken.entrySet()) {
            if (ended.test(entry.getValue())) {
                gone.add(entry.getValue());
            }
        }
        gone.forEach(hold -> byToken.remove(hold.fencingToken()));
        return gone;
    }

    Iterable<Hold> all() {
        return byToken.values();
    }

    /** How many grants were given up. */
    long leftOut() {
        return leftOut;
    }

    void clear() {
        byToken.clear();
        leftOut = 0;
    }
}
