package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PatternCoverage;
import io.ticketing.app.operations.platform.words.Formats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says in English what the keys of each pattern have gone through, and what the run has not tried. */
record CoverageFormatter(ApplicationRun run) {
    static final List<String> TITLES =
            List.of("Keys", "Acquires", "At the end", "Stalls (overlapped)", "After release", "Other faults");

    private static final int MAX_ROWS = 20;
    private static final int MAX_NAMED = 3;

    /** Returns the cells of the table's rows. Among very many patterns, those with a mistake come first. */
    List<List<String>> rows() {
        return run.patterns().stream()
                .sorted(Comparator.comparing(keys -> !keys.isAbandoned()))
                .limit(MAX_ROWS)
                .map(keys -> List.of(
                        keys.use().pattern().shown(),
                        Formats.count(keys.use().acquires()),
                        ending(keys),
                        stalls(keys.stalls(), keys.overlaps().size()),
                        stalls(keys.afterRelease().stalls(), keys.afterRelease().overlaps()),
                        faults(keys)))
                .toList();
    }

    /** Says what the table does not show, or returns empty text. */
    String beyondRows() {
        int more = run.patterns().size() - MAX_ROWS;
        return ((more > 0 ? "The JSON report lists " + Formats.counted(more, "more pattern") + "." : "")
                        + (run.activity().omitted() > 0
                                ? " The drill could not keep all requests, so counts can be too low, and rare keys can be missing."
                                : ""))
                .strip();
    }

    static List<String> faultLabels(PatternCoverage keys) {
        return keys.faults().stream().sorted().map(ClientFault::label).toList();
    }

    private static String faults(PatternCoverage keys) {
        List<String> labels = faultLabels(keys).stream()
                .filter(label -> !label.equals(ClientFault.PAUSE.label()))
                .toList();
        return labels.isEmpty() ? "none" : String.join(", ", labels);
    }

    private static String stalls(int stalls, int overlaps) {
        return stalls == 0 ? "none" : stalls + " (" + overlaps + ")";
    }

    private static String ending(PatternCoverage keys) {
        return switch (keys.use().rhythm()) {
            case REGULAR -> keys.isInUse() ? "in use" : "not asked for";
            case RARE -> "too rare to tell";
            case ONLY_AT_THE_START -> "used only at the start";
            case ONLY_AFTER_FAULTS -> "used only after faults";
            case REPLACED -> "replaced by other keys";
        };
    }

    /** Returns the sentences that limit a pass to what was tried, each with a leading space. */
    String limits() {
        Predicate<PatternCoverage> isHit = keys -> !keys.faults().isEmpty();
        Predicate<PatternCoverage> isLock = keys -> keys.use().work().isPresent();
        return sentence(isHit, "The faults hit ", ".")
                + sentence(
                        isHit.and(keys -> !keys.isInUse()),
                        "Nobody asked for ",
                        " at the end, so the run does not show that the work under those keys goes on.")
                + sentence(
                        isHit.negate(), "No client fault hit ", ", so the run does not test the work under those keys.")
                + sentence(
                        isHit.and(isLock).and(keys -> keys.overlaps().isEmpty()),
                        "No stalled holder of ",
                        " met a second holder, so fencing is not tested there.")
                + sentence(
                        isHit.and(isLock).and(keys -> keys.afterRelease().overlaps() == 0),
                        "No stall just after a release of ",
                        " met the next holder, so a commit after the release is not tested there.")
                + sentence(
                        keys -> keys.afterRelease().overlaps() > 0
                                && keys.afterRelease().pausedOverlaps() == 0,
                        "After a release of ",
                        ", the drill could only hold back the reply, so a client that does not wait for it is not tested.")
                + sentence(
                        PatternCoverage::isLeftOut,
                        "The plan had no time for all faults on ",
                        ". Test them apart, or with shorter leases.")
                + window();
    }

    /** Names the keys whose next holder worked while the last one was stalled, with a leading space. */
    String overlapsAfterRelease() {
        return sentence(
                keys -> keys.afterRelease().overlaps() > 0,
                "A client was stalled just after its release of ",
                " while the next holder worked.");
    }

    private String sentence(Predicate<PatternCoverage> chosen, String start, String end) {
        List<String> names = run.patterns().stream()
                .filter(chosen)
                .map(keys -> keys.use().pattern().shown())
                .collect(Collectors.toCollection(ArrayList::new));
        if (names.size() > MAX_NAMED + 1) {
            int more = names.size() - MAX_NAMED;
            names.subList(MAX_NAMED, names.size()).clear();
            names.add(more + " more patterns");
        }
        return names.isEmpty() ? "" : " " + start + VerdictReason.listed(names, "and") + end;
    }

    private String moreMoments(PatternCoverage keys) {
        FaultPlan plan = run.setup().plan();
        if (!plan.isThorough()) {
            return " A thorough plan tries more moments.";
        }
        return keys.hasMomentsBeyond(plan.stalls()) ? " A higher --stalls tries more moments." : "";
    }

    private String window() {
        return run.patterns().stream()
                .filter(keys -> keys.widestWindow().isPresent())
                .max(Comparator.comparing(keys -> keys.widestWindow().orElseThrow()))
                .map(keys -> " The stalls left up to "
                        + Formats.duration(keys.widestWindow().orElseThrow())
                        + " of the usual work untried, so a narrower window before a write can be missed."
                        + moreMoments(keys))
                .orElse("");
    }
}
