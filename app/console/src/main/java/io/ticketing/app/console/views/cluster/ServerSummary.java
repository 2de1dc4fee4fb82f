package io.ticketing.app.console.views.cluster;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.Limits;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import io.ticketing.observer.proto.Welcome;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;

/** Formats what a single server reports about itself. A value that the server does not report is never shown as 0. */
final class ServerSummary {
    /** From this share of a limit on, the diagnosis reports the limit as almost reached, and so does this summary. */
    private static final double NEAR = 0.9;

    private final Texts texts = Texts.forPackageOf(ServerSummary.class);
    private final NodeState node;
    private final Welcome welcome;
    private final NodeFigures figures;

    /** A named value. */
    record Fact(String name, String value) {}

    /**
     * A limit and its use.
     *
     * @param share the used part of the limit, from 0 to 1; empty if the server does not report both numbers
     * @param warning says that the limit is reached or almost reached, and is empty otherwise
     */
    record Usage(String name, String amount, OptionalDouble share, String warning) {}

    ServerSummary(NodeState node) {
        this.node = node;
        this.welcome = node.facts().welcome();
        this.figures = node.facts().figures();
    }

    List<Fact> server() {
        long uptimeMillis = figures.getUptimeMillis();
        long wallMillis = figures.getClock().getWallMillis();
        return List.of(
                fact("version", !welcome.getServerVersion().isEmpty(), welcome.getServerVersion()),
                fact("uptime", uptimeMillis > 0, Formats.duration(Duration.ofMillis(uptimeMillis))),
                fact(
                        "started",
                        uptimeMillis > 0 && wallMillis > 0,
                        Formats.dateTime(Instant.ofEpochMilli(wallMillis - uptimeMillis))),
                fact("locks", !welcome.hasRelay(), texts.text(welcome.getKeepsLocks() ? "locks.kept" : "locks.lost")),
                fact(
                        "history",
                        welcome.getKeepsHistory()
                                ? texts.text(
                                        "history.kept", Formats.duration(Duration.ofMillis(figures.getHistoryMillis())))
                                : texts.text("history.none")));
    }

    /** Returns the address that the console uses, followed by the addresses that the server advertises. */
    List<Fact> addresses() {
        List<Fact> all = new ArrayList<>();
        all.add(fact("address", node.endpoint().client().toString()));
        NodeAddress own = welcome.getNodesList().stream().findFirst().orElse(NodeAddress.getDefaultInstance());
        own.getListenersList()
                .forEach(listener -> all.add(new Fact(
                        welcome.hasRelay()
                                ? texts.text("listener.relay")
                                : texts.text(listener.getTls() ? "listener.tls" : "listener", listener.getWire()),
                        listener.getAddress())));
        all.add(fact("observer", !own.getObserverAddress().isEmpty(), own.getObserverAddress()));
        return all;
    }

    List<Usage> limits() {
        Limits limits = welcome.getLimits();
        boolean hasUse = figures.hasLimitUse();
        return List.of(
                usage("keys", node.hasStatistics(), figures.getKeys(), limits.getKeys()),
                usage("waiters", node.hasStatistics(), figures.getWaiters(), limits.getWaiters()),
                usage("queue", hasUse, figures.getLimitUse().getWaitersPerKey(), limits.getWaitersPerKey()),
                usage("connections", node.hasStatistics(), figures.getConnections(), limits.getConnections()),
                usage(
                        "pipelined",
                        hasUse,
                        figures.getLimitUse().getPipelinedPerConnection(),
                        limits.getPipelinedPerConnection()),
                heap());
    }

    private Usage usage(String id, boolean isUseKnown, long used, long limit) {
        String name = texts.text("limit." + id);
        if (limit == 0) {
            return withoutShare(name, isUseKnown ? texts.text("use.only", used) : texts.text("unreported"));
        }
        if (!isUseKnown) {
            return withoutShare(name, texts.text("use.unreported", limit));
        }
        double share = Math.min(1, (double) used / limit);
        String warning = share < NEAR ? "" : texts.text(used >= limit ? "use.full" : "use.near");
        return new Usage(name, texts.text("use", used, limit), OptionalDouble.of(share), warning);
    }

    /** The heap gets no warning, because it fills up with garbage before each collection. */
    private Usage heap() {
        String name = texts.text("limit.heap");
        long used = figures.getHeapUsedBytes();
        long max = figures.getHeapMaxBytes();
        if (max == 0) {
            return withoutShare(
                    name, used == 0 ? texts.text("unreported") : texts.text("heap.only", Formats.size(used)));
        }
        return new Usage(
                name,
                texts.text("heap", Formats.size(used), Formats.size(max)),
                OptionalDouble.of((double) used / max),
                "");
    }

    private static Usage withoutShare(String name, String amount) {
        return new Usage(name, amount, OptionalDouble.empty(), "");
    }

    List<Fact> activity() {
        return List.of(
                count("requestRate", Math.round(node.facts().operationsPerSecond())),
                count("changeRate", Math.round(node.facts().changesPerSecond())),
                count("held", figures.getHeld()),
                count("expired", figures.getExpired()));
    }

    List<Fact> connections() {
        return List.of(
                count("observers", figures.getObservers()),
                serversOwnCount("refused", figures.getConnectionsRefused()),
                serversOwnCount("errors", figures.getProtocolErrors()));
    }

    /** Returns the server's counts since its start. Rows A1 to A5 of {@code docs/matrix.md} are the cases of an acquire. */
    List<Fact> totals() {
        return List.of(
                total("acquires", Row.ROW_A1, Row.ROW_A2, Row.ROW_A3, Row.ROW_A4, Row.ROW_A5),
                total("queued", Row.ROW_A4),
                total("busy", Row.ROW_A5),
                total("expiries", Row.ROW_EXPIRY));
    }

    private Fact total(String id, Row... rows) {
        long sum = figures.getRowCountsList().stream()
                .filter(count -> List.of(rows).contains(count.getRow()))
                .mapToLong(RowCount::getCount)
                .sum();
        return fact(id, figures.getRowCountsCount() > 0, Formats.count(sum));
    }

    private Fact serversOwnCount(String id, long count) {
        return fact(id, node.hasStatistics() && !welcome.hasRelay(), Formats.count(count));
    }

    private Fact count(String id, long count) {
        return fact(id, node.hasStatistics(), Formats.count(count));
    }

    private Fact fact(String id, boolean isReported, String value) {
        return fact(id, isReported ? value : texts.text("unreported"));
    }

    private Fact fact(String id, String value) {
        return new Fact(texts.text("server." + id), value);
    }
}
