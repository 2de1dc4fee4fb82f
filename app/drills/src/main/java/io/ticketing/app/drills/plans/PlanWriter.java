package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.ChosenFault;
import io.ticketing.app.drills.faults.LinkEnds;
import io.ticketing.protocol.KeyText;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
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
        SavedTest test = plan.test();
        test.until().ifPresent(until -> lines.add("until: " + text(until)));
        test.leaderChanges().ifPresent(count -> lines.add("saved-leader-changes: " + count));
        test.longestOutage().ifPresent(outage -> lines.add("saved-longest-outage: " + text(outage)));
        lines.add(plan.faults().isEmpty() ? "faults: []" : "faults:");
        plan.faults().forEach(fault -> lines.add(entry(fields(fault))));
        if (!test.requests().isEmpty()) {
            lines.add("requests:");
            test.requests().forEach(request -> lines.add(entry(fields(request))));
        }
        return String.join("\n", lines) + "\n";
    }

    private static String entry(List<String> fields) {
        return "  - " + String.join("\n    ", fields);
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    private static List<String> fields(PlannedRequest request) {
        String key = KeyText.escaped(request.key());
        List<String> fields =
                new ArrayList<>(List.of(request.verb() + ": " + quoted(key), "at: " + text(request.at())));
        switch (request.action()) {
            case PlannedRequest.Acquire acquire -> {
                fields.add("wait: " + acquire.waitSeconds() + "s");
                fields.add("lease: " + acquire.leaseSeconds() + "s");
                acquire.owner().ifPresent(owner -> fields.add("owner: " + Long.toUnsignedString(owner)));
                acquire.cancelAt().ifPresent(time -> fields.add("cancel-at: " + text(time)));
            }
            case PlannedRequest.Keep keep ->
                fields.addAll(List.of("of: " + keep.of(), "lease: " + keep.leaseSeconds() + "s"));
            case PlannedRequest.Release release -> fields.add("of: " + release.of());
            case PlannedRequest.ReleaseToken release -> fields.add("token: " + Long.toUnsignedString(release.token()));
        }
        request.to().ifPresent(to -> fields.add("to: " + to.text()));
        if (request.isStandIn()) {
            fields.add("stand-in: true");
        }
        if (!request.expected().isEmpty()) {
            fields.add("expect: "
                    + request.expected().stream().map(RequestOutcome::word).collect(Collectors.joining(", ")));
        }
        return fields;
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
        fault.event().ifPresent(event -> fields.add("on: " + quoted(EventText.format(event))));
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
