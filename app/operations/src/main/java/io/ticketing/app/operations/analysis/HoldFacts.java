package io.ticketing.app.operations.analysis;

import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.locks.LockTracker;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.analysis.usage.Usage;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * What the analysis knows about a running hold, for an operator who considers ending it. Instances are immutable.
 *
 * @param mayBeMarker whether the traffic or the table of names suggests that the key is meant to outlast its holder
 * @param lastRequestNanos when the holder's client last acquired or released any key; empty if it has not done so since
 *     {@code observedSinceNanos}
 * @param observedSinceNanos the time since which no event has been missed
 */
public record HoldFacts(
        long fencingToken,
        KeyProfile profile,
        boolean mayBeMarker,
        OptionalLong lastRequestNanos,
        long observedSinceNanos) {
    /** Returns the facts for those of the keys that are held. */
    static Map<Key, HoldFacts> of(List<Key> keys, LockTracker tracker, PatternAccounts patterns, long nowNanos) {
        long sinceNanos = tracker.coverage().unbrokenSinceNanos(nowNanos);
        Map<Key, HoldFacts> facts = new HashMap<>();
        for (Key key : keys) {
            ObservedHolder holder = tracker.keys().holder(key);
            if (holder != null) {
                KeyProfile profile = patterns.profileOf(key);
                Usage usage = patterns.usageOf(key);
                boolean mayBeMarker = usage.grants() > 0 && usage.mayBeMarker(profile.declared());
                OptionalLong lastNanos = tracker.holds().clientOf(holder).lastRequestNanos().stream()
                        .filter(nanos -> nanos >= sinceNanos)
                        .findFirst();
                facts.put(key, new HoldFacts(holder.fencingToken(), profile, mayBeMarker, lastNanos, sinceNanos));
            }
        }
        return Collections.unmodifiableMap(facts);
    }
}
