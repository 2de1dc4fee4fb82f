package io.ticketing.app.drills.reports;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.results.DrillResult;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.drills.results.Median;
import io.ticketing.history.OperationText;
import io.ticketing.history.Violation;
import io.ticketing.problem.Problem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Writes the results of drills as JSON. */
public final class ReportJson {
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private ReportJson() {}

    /** Returns one JSON document with all runs in the given order. */
    public static String of(List<DrillResult> results) {
        Map<String, Object> document = new LinkedHashMap<>();
        document.put("method", DrillReportFormatter.ENGLISH.method());
        document.put("sound", DrillVerdict.of(results) == DrillVerdict.SOUND);
        document.put("verdict", DrillVerdict.of(results).name().toLowerCase(Locale.ROOT));
        RunsSummary summary = RunsSummary.of(results);
        document.put("medians", medians(summary));
        document.put("runsWithLockedKeys", summary.runsWithLockedKeys());
        document.put("runsJudgedForLockedKeys", summary.runsJudgedForLockedKeys());
        document.put("runs", results.stream().map(ReportJson::run).toList());
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(document);
    }

    private static Map<String, Object> medians(RunsSummary summary) {
        Map<String, Object> medians = new LinkedHashMap<>();
        medians.put("outageMillis", times(summary.outage()));
        medians.put("worstKeyOutageMillis", times(summary.worstKeyOutage()));
        medians.put("newLeaderMillis", times(summary.newLeader()));
        medians.put("firstGrantMillis", times(summary.firstGrant()));
        return medians;
    }

    /** Returns the fields of a median, with null for "never". */
    private static Map<String, @Nullable Object> times(Median median) {
        Map<String, @Nullable Object> times = new LinkedHashMap<>();
        times.put("lowest", orNull(median.lowest()));
        times.put("median", orNull(median.middle()));
        times.put("highest", orNull(median.highest()));
        return times;
    }

    private static @Nullable Double orNull(double millis) {
        return Double.isInfinite(millis) ? null : millis;
    }

    private static Map<String, @Nullable Object> run(DrillResult result) {
        Map<String, @Nullable Object> run = new LinkedHashMap<>();
        run.put("fault", result.injection().fault().label());
        run.put("slot", result.injection().slot());
        run.put(
                "faults",
                result.faults().stream()
                        .map(each -> fault(each, result.injection().atNanos()))
                        .toList());
        run.put("outageMillis", result.outageMillis());
        run.put("undoneOutageMillis", result.undoneOutageMillis());
        run.put("unexplainedPauseMillis", result.unexplainedPauseMillis());
        run.put("keyOutageMillis", result.keyOutageMillis());
        run.put("lockedKeys", result.lockedKeys());
        run.put("newLeaderMillis", result.newLeaderMillis());
        run.put("leaderChanges", result.leaderChanges());
        run.put("firstGrantMillis", result.firstGrantMillis());
        run.put("acquires", result.acquires());
        run.put("releases", result.releases());
        run.put("queueBefore", result.queueBefore());
        run.put("queueAfter", result.queueAfter());
        run.put("operations", result.operations());
        run.put("unchecked", result.unchecked().map(Problem::toString).orElse(""));
        run.put(
                "violations",
                result.violations().stream().map(ReportJson::violation).toList());
        run.put("grantsPerTenth", result.grantsPerTenth());
        run.put("faultTenth", result.faultTenth());
        run.put("undoneTenth", result.undoneTenth());
        return run;
    }

    private static Map<String, @Nullable Object> fault(Injection injection, long originNanos) {
        Map<String, @Nullable Object> fault = new LinkedHashMap<>();
        fault.put("fault", injection.fault().label());
        fault.put("slot", injection.slot());
        fault.put("peer", injection.peer());
        fault.put("delayMillis", injection.delayMillis());
        fault.put("onLeader", injection.onLeader());
        fault.put("beganMillis", TimeUnit.NANOSECONDS.toMillis(injection.atNanos() - originNanos));
        fault.put(
                "undoneMillis",
                injection.undoneNanos().stream()
                        .map(at -> TimeUnit.NANOSECONDS.toMillis(at - originNanos))
                        .findFirst());
        return fault;
    }

    private static Map<String, Object> violation(Violation violation) {
        long origin = violation.evidence().getFirst().callNanos();
        return Map.of(
                "rule",
                violation.rule().name().toLowerCase(Locale.ROOT),
                "sentence",
                violation.sentence(),
                "evidence",
                violation.evidence().stream()
                        .map(operation -> OperationText.line(operation, origin))
                        .toList());
    }
}
