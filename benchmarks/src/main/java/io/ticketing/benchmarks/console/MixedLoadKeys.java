package io.ticketing.benchmarks.console;

import java.util.List;

/** The keys that {@link MixedLoad} uses. */
final class MixedLoadKeys {
    /** The keys with heavy contention. */
    static final List<String> HOT = List.of("order:2026-1042", "stock:A", "payment:77", "주문-1042");
    /** The keys that are held for a long time. */
    static final List<String> SLOW = List.of("job:nightly", "report:q3");
    /** A key with more clients than its queue can hold. */
    static final String CROWDED = "seat:front-row";
    /** The keys whose holders crash. */
    static final List<String> ABANDONED = List.of("session:7f", "import:customers");
    /** A mix of keys, including one with a tab and one with an emoji. */
    static final List<String> ALL = List.of(
            "order:2026-1042",
            "order:2026-1043",
            "order:2026-1044",
            "stock:A",
            "stock:B",
            "user:alice",
            "user:bob",
            "cache:warm",
            "tab\there",
            "🎫-tickets",
            "주문-1042");

    private MixedLoadKeys() {}
}
