package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.function.Predicate;

/** The action that is suggested to the operator for a finding. Instances are immutable. */
public sealed interface NextStep {
    /**
     * Suggests force-releasing keys.
     *
     * @param keys the keys, each with the holder and fencing token that cause the problem; at most 10,000
     * @param probable further keys that are only probably those of the same client; the operator must ask for them
     */
    record Release(List<ReportedKey> keys, List<ReportedKey> probable) implements NextStep {
        public Release(List<ReportedKey> keys) {
            this(keys, List.of());
        }

        static Release split(List<ReportedKey> held, Predicate<ReportedKey> isSure) {
            return new Release(
                    held.stream().filter(isSure).toList(),
                    held.stream().filter(isSure.negate()).toList());
        }
    }

    /** Suggests looking at the keys that the problem {@linkplain Finding#concerns affects}. */
    record ShowKeys() implements NextStep {}

    /** Suggests looking at the timeline of a key's holds and waits. */
    record ShowTimeline(Key key) implements NextStep {}

    /** Suggests comparing the hold times of the keys that match a pattern with their lease. */
    record ShowPattern(KeyPattern pattern) implements NextStep {}

    /** Suggests looking at the nodes of the cluster. */
    record ShowNodes() implements NextStep {}

    /** Suggests looking at the events. */
    record ShowEvents() implements NextStep {}

    /** Suggests checking the server's address and the network path to it. */
    record CheckConnection() implements NextStep {}
}
