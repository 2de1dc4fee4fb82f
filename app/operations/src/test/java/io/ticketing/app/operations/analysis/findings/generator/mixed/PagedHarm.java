package io.ticketing.app.operations.analysis.findings.generator.mixed;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What one application suffered according to its own log, beside the pages that it got. Times are seconds since the start
 * of the run.
 *
 * @param lasting the seconds of {@link LastingHarm}
 * @param isBusy whether it made a request a second while it was healthy
 */
record PagedHarm(String notes, BitSet lasting, boolean isBusy, List<Page> pages) {
    /** Harm has gone on for this long at its first lasting second. */
    private static final int LEAD_SECONDS = 60;

    /** Shorter harm is over before a person could act, so a page is neither required nor wrong. */
    private static final int MIN_LASTING_SECONDS = 180;

    static PagedHarm of(Application victim, LongDisturbance story, String notes, List<Page> all) {
        long calmRequests = victim.log.requests().stream()
                .filter(request -> request.began < story.onsetSeconds)
                .count();
        return new PagedHarm(
                notes,
                LastingHarm.of(victim.use, victim.log, victim.patienceSeconds(), Outage.NONE, story.seconds),
                calmRequests >= story.onsetSeconds,
                all.stream().filter(page -> page.isAbout(victim)).toList());
    }

    boolean needsPage() {
        return lasting.cardinality() >= MIN_LASTING_SECONDS;
    }

    boolean isPagedOnceUntilItsEnd() {
        return pages.size() == 1 && pages.getFirst().until() >= lasting.length();
    }

    /** Returns the seconds from the beginning of the harm to its first page. */
    double delay() {
        return pages.isEmpty() ? Double.POSITIVE_INFINITY : pages.getFirst().from() - began();
    }

    private int began() {
        return lasting.nextSetBit(0) - LEAD_SECONDS;
    }

    String describe() {
        return notes + "\n  harm from " + began() + " s to " + lasting.length() + " s"
                + pages.stream().map(page -> "\n  " + page.describe()).collect(Collectors.joining());
    }
}
