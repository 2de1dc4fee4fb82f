package io.ticketing.app.operations.analysis.health;

import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.Welcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** What should be the same on all nodes, because any of them can become the leader. */
enum NodeSetting {
    VERSION,
    LIMITS,
    HEAP,
    HISTORY;

    /** Java derives the heap from the machine's memory and the collector, so equal machines differ a little. */
    private static final double SAME_HEAP = 0.95;

    /** Returns the setting that belongs to a fact. The uptime is expected to differ, and the disk and the certificate are the node's own. */
    static Optional<NodeSetting> of(NodeFact fact) {
        return switch (fact) {
            case VERSION -> Optional.of(VERSION);
            case MEMORY -> Optional.of(HEAP);
            case HISTORY -> Optional.of(HISTORY);
            case KEYS, WAITERS, QUEUE, CONNECTIONS, PIPELINED -> Optional.of(LIMITS);
            case UPTIME, CERTIFICATE, DISK -> Optional.empty();
        };
    }

    /** Returns whether two nodes are known to differ in the setting behind this fact. */
    static boolean differ(NodeFact fact, NodeState one, NodeState other) {
        Welcome own = one.facts().welcome();
        Welcome theirs = other.facts().welcome();
        Predicate<ToIntFunction<Limits>> inLimit =
                limit -> limit.applyAsInt(own.getLimits()) != limit.applyAsInt(theirs.getLimits());
        return switch (fact) {
            case VERSION -> !own.getServerVersion().equals(theirs.getServerVersion());
            case MEMORY -> {
                long first = one.facts().figures().getHeapMaxBytes();
                long second = other.facts().figures().getHeapMaxBytes();
                yield Math.min(first, second) < SAME_HEAP * Math.max(first, second);
            }
            case HISTORY ->
                (own.hasHistorySettings() && theirs.hasHistorySettings())
                        ? !own.getHistorySettings().equals(theirs.getHistorySettings())
                        : FactReader.keepsHistory(one) != FactReader.keepsHistory(other);
            case KEYS -> inLimit.test(Limits::getKeys);
            case WAITERS -> inLimit.test(Limits::getWaiters);
            case QUEUE -> inLimit.test(Limits::getWaitersPerKey);
            case CONNECTIONS -> inLimit.test(Limits::getConnections);
            case PIPELINED -> inLimit.test(Limits::getPipelinedPerConnection);
            case UPTIME, CERTIFICATE, DISK -> false;
        };
    }

    /** Returns the sentence that these nodes differ from the others in this setting. */
    String sentence(List<String> nodes) {
        return Texts.forPackageOf(NodeSetting.class).text("differs." + this, String.join(", ", nodes));
    }
}
