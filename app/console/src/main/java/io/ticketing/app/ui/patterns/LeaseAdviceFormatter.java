package io.ticketing.app.ui.patterns;

import io.ticketing.app.insight.pattern.PatternSummary;
import io.ticketing.app.table.PatternColumns;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.ArrayList;
import java.util.List;

/** Explains in a few sentences whether a pattern's lease is long enough or needlessly long. */
final class LeaseAdviceFormatter {
    private final Texts texts = Texts.forPackageOf(LeaseAdviceFormatter.class);

    /** Returns the answer in one sentence. */
    String answer(PatternSummary row) {
        return texts.text("answer." + row.fit());
    }

    /** Returns the evidence for the answer, followed by advice. */
    String reasons(PatternSummary row) {
        List<String> sentences = new ArrayList<>();
        if (row.longestLease() > 0) {
            sentences.add(texts.text(PatternColumns.hasOneLease(row) ? "lease" : "leases", PatternColumns.lease(row)));
        }
        sentences.add(
                row.releases() == 0
                        ? texts.text("holds.none")
                        : texts.text("holds", row.releases(), Formats.duration(row.longestHold())));
        if (row.lateReleases() > 0) {
            sentences.add(texts.text("late", row.lateReleases(), Formats.duration(row.longestOverrun())));
        }
        if (row.overlaps() > 0) {
            sentences.add(texts.text("overlaps", row.overlaps()));
        }
        if (row.expiries() > row.lateReleases()) {
            sentences.add(texts.text("expiries", row.expiries()));
        }
        sentences.add(texts.text("advice." + row.fit(), Formats.leaseSeconds(1_000L * row.suggestedLeaseSeconds())));
        return String.join(" ", sentences);
    }
}
