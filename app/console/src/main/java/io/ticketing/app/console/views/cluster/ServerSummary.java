package io.ticketing.app.console.views.cluster;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.observer.proto.NodeAddress;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import io.ticketing.observer.proto.Welcome;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Formats what a single server reports besides its health. A value that the server does not report is never shown as 0. */
final class ServerSummary {
    private final Texts texts = Texts.forPackageOf(ServerSummary.class);
    private final NodeState node;
    private final Welcome welcome;
    private final NodeFigures figures;

    /** A named value. */
    record Fact(String name, String value) {}

    ServerSummary(NodeState node) {
        this.node = node;
        this.welcome = node.facts().welcome();
        this.figures = node.facts().figures();
    }

    List<Fact> server() {
        long uptimeMillis = figures.getUptimeMillis();
        long wallMillis = figures.getClock().getWallMillis();
        return List.of(
                fact(
                        "started",
                        uptimeMillis > 0 && wallMillis > 0,
                        Formats.dateTime(Instant.ofEpochMilli(wallMillis - uptimeMillis))),
                fact("locks", !welcome.hasRelay(), texts.text(welcome.getKeepsLocks() ? "locks.kept" : "locks.lost")));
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
