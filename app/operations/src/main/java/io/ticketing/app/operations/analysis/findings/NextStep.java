package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.app.operations.analysis.account.KeyAccount;
import io.ticketing.app.operations.analysis.locks.KeysByClient;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** The action that is suggested to the operator for a finding. Instances are immutable. */
public sealed interface NextStep {
    /** Suggests looking at a key's timeline, or at a pattern's figures. */
    static NextStep lookAt(Cut cut) {
        return cut instanceof KeyAccount own
                ? new ShowTimeline(own.key())
                : new ShowPattern(cut.patternAccount().pattern());
    }

    /**
     * Suggests force-releasing keys.
     *
     * @param keys the keys, each with the holder and fencing token that cause the problem; at most 10,000
     * @param probable further keys that are only probably those of the same client; the operator must ask for them
     * @param isWholeClient whether every key of the client may go; otherwise it has, or may have, keys that must stay
     */
    record Release(List<ReportedKey> keys, List<ReportedKey> probable, boolean isWholeClient) implements NextStep {
        public Release(List<ReportedKey> keys) {
            this(keys, List.of(), false);
        }

        /** Joins the releases of several clients. */
        public static Release ofAll(List<Release> releases) {
            return new Release(
                    releases.stream()
                            .flatMap(release -> release.keys().stream())
                            .limit(KeysByClient.MAX_LISTED)
                            .toList(),
                    releases.stream()
                            .flatMap(release -> release.probable().stream())
                            .toList(),
                    false);
        }

        /**
         * Selects the keys of one client whose connections have closed, however many connections it had. Its other keys
         * may belong to a living worker that was forked from the same process, so they are only probable.
         */
        public static Release ofClosed(List<ReportedKey> held, boolean isWholeClient) {
            Map<Boolean, List<ReportedKey>> byClosed = held.stream()
                    .collect(Collectors.partitioningBy(
                            key -> Objects.requireNonNull(key.holder()).presence() == ObservedHolder.Presence.GONE));
            return new Release(
                    byClosed.getOrDefault(true, List.of()), byClosed.getOrDefault(false, List.of()), isWholeClient);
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
