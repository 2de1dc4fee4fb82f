package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.LinkEnds;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Writes a plan as the YAML that {@link PlanReader} reads. Times are rounded down to milliseconds. */
public final class PlanWriter {
    private PlanWriter() {}

    public static String write(FaultPlan plan) {
        List<String> lines = new ArrayList<>();
        lines.add("nodes: " + plan.nodes());
        lines.add("wire: " + plan.wire().label());
        plan.electionTimeout()
                .ifPresent(range ->
                        lines.add("election-timeout: " + range.minMillis() + "ms.." + range.maxMillis() + "ms"));
        plan.seed().ifPresent(seed -> lines.add("seed: " + seed));
        if (plan.isThorough()) {
            lines.add("thorough: true");
        }
        if (plan.stalls() != FaultPlan.DEFAULT_STALLS) {
            lines.add("stalls: " + plan.stalls());
        }
        lines.add(plan.faults().isEmpty() ? "faults: []" : "faults:");
        plan.faults().forEach(fault -> lines.add("  - " + String.join("\n    ", fields(fault))));
        return String.join("\n", lines) + "\n";
    }

    private static List<String> fields(PlannedFault fault) {
        List<String> fields = new ArrayList<>(List.of("fault: " + fault.label()));
        switch (fault.action()) {
            case PlannedFault.OnNode onNode -> fields.addAll(fields(onNode.chosen()));
            case PlannedFault.OnClient onClient -> {
                onClient.client().ifPresent(id -> fields.add("client: " + id));
                onClient.moment().ifPresent(share -> fields.add("moment: " + percent(share)));
            }
        }
        switch (fault.start()) {
            case PlannedFault.At at -> fields.add("at: " + text(at.time()));
            case PlannedFault.After after when after.max().isZero() -> {}
            case PlannedFault.After after
            when after.min().equals(after.max()) -> fields.add("after: " + text(after.min()));
            case PlannedFault.After after -> fields.add("after: " + text(after.min()) + ".." + text(after.max()));
        }
        fault.event()
                .ifPresent(event -> fields.add("on: '" + EventText.format(event).replace("'", "''") + "'"));
        fault.patience().ifPresent(patience -> fields.add("within: " + text(patience)));
        // The console measures a duration for every fault, but the reader accepts one only where it has a meaning.
        fault.duration()
                .filter(_ -> fault.action().hasDuration())
                .ifPresent(duration -> fields.add("for: " + text(duration)));
        return fields;
    }

    /** Formats the moment of a pause, such as 87.5%. */
    public static String percent(double share) {
        return BigDecimal.valueOf(Math.round(1_000 * share), 1)
                        .stripTrailingZeros()
                        .toPlainString() + "%";
    }

    private static List<String> fields(ChosenFault chosen) {
        String where = chosen.peer()
                .map(peer -> "between: " + new LinkEnds(chosen.node(), peer).text())
                .orElseGet(() -> "node: " + chosen.node().text());
        return Stream.concat(
                        Stream.of(where), chosen.delay().map(delay -> "delay: " + delay.toMillis() + "ms").stream())
                .toList();
    }

    /** Formats a duration such as 2s or 1.5s. Three decimals would look like thousands, so 1.234s becomes 1234ms. */
    static String text(Duration duration) {
        long millis = duration.toMillis();
        return millis % 10 == 0
                ? BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + "s"
                : millis + "ms";
    }
}
