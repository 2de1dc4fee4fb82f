package io.ticketing.app.diagnosis;

import io.ticketing.app.insight.pattern.KeyPattern;
import io.ticketing.observer.ObservedKey;
import io.ticketing.protocol.Key;
import java.util.List;

/** What an operator would do next about a finding. Immutable. */
public sealed interface NextStep {
    /**
     * Release these keys by force.
     *
     * @param keys each with the holder and token that the finding is about; 10,000 at most
     */
    record Release(List<ObservedKey> keys) implements NextStep {}

    /** Look at the keys that the finding {@linkplain Finding#concerns concerns}. */
    record ShowKeys() implements NextStep {}

    /** Look at the holds and waits of a key over time. */
    record ShowTimeLine(Key key) implements NextStep {}

    /** Compare the holds of a pattern with its lease. */
    record ShowPattern(KeyPattern pattern) implements NextStep {}

    /** Look at the nodes of the cluster. */
    record ShowNodes() implements NextStep {}

    /** Look at the events. */
    record ShowEvents() implements NextStep {}

    /** Check the address of the server, and the way to it. */
    record CheckConnection() implements NextStep {}
}
