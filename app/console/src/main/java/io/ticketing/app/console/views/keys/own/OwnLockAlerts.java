package io.ticketing.app.console.views.keys.own;

import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.LockEnd;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.value.ObservableValue;

/** Warns of a lease that ends and of a lock that is lost, for an operator who does not see the bar. Use it only on the JavaFX thread. */
public final class OwnLockAlerts {
    /** The event that says why a lock has ended may follow the key's new state by this much. */
    private static final long CAUSE_LAG_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final OwnRequests requests;
    private final Consumer<String> announce;
    private final ReadOnlyStringWrapper urgent = new ReadOnlyStringWrapper("");
    private Set<Alert> announced = Set.of();

    /** A loss is announced once more if the journal says only later who has caused it. */
    private record Alert(long requestId, OwnLine.State state, boolean isExplained) {}

    /**
     * Creates the alerts.
     *
     * @param announce receives each warning once
     */
    public OwnLockAlerts(OwnRequests requests, Consumer<String> announce) {
        this.requests = requests;
        this.announce = announce;
    }

    /** Returns the most urgent warning for as long as it applies, and otherwise an empty string. */
    public ObservableValue<String> urgent() {
        return urgent.getReadOnlyProperty();
    }

    public void tick() {
        ClockMapping now = requests.now();
        List<OwnLine> lines = requests.lines(now.nowNanos()).stream()
                .filter(line -> line.state() == OwnLine.State.ENDING || isSettledLoss(line, now.nowNanos()))
                .sorted(Comparator.comparing(OwnLine::state).thenComparingLong(OwnLine::rank))
                .toList();
        OwnTexts texts = requests.texts();
        lines.stream()
                .filter(line -> !announced.contains(alertOf(line, now)))
                .forEach(line -> announce.accept(texts.warningWithAdvice(line, now)));
        announced = lines.stream().map(line -> alertOf(line, now)).collect(Collectors.toSet());
        urgent.set(lines.isEmpty() ? "" : texts.warning(lines.getFirst(), now));
    }

    private static boolean isSettledLoss(OwnLine line, long nowNanos) {
        return line.state() == OwnLine.State.LOST
                && line.shown()
                        .lossAt(nowNanos)
                        .filter(end ->
                                end.cause() == LockEnd.Cause.WHILE_AWAY || nowNanos - end.atNanos() >= CAUSE_LAG_NANOS)
                        .isPresent();
    }

    private Alert alertOf(OwnLine line, ClockMapping now) {
        return new Alert(line.shown().id(), line.state(), requests.texts().isExplained(line, now));
    }
}
