package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.columns.PatternColumns;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;

/**
 * Explains in a few sentences whether the lease used for a key pattern (such as {@code order:*}) is long enough or
 * needlessly long.
 */
final class LeaseAdviceFormatter {
    private final Texts texts = Texts.forPackageOf(LeaseAdviceFormatter.class);

    /** Returns one sentence on whether the lease suits how long the keys are held. */
    String answer(PatternSummary row) {
        return PatternColumns.expiresByDesign(row) ? texts.text("answer.intended") : texts.text("answer." + row.fit());
    }

    /** Returns the evidence that the chart of the lease does not show, one sentence per line. */
    String reasons(PatternSummary row) {
        List<String> sentences = new ArrayList<>();
        sentences.add(row.releases() == 0 ? texts.text("holds.none") : texts.text("holds", row.releases()));
        if (row.lateReleases() > 0) {
            sentences.add(texts.text("late", row.lateReleases(), Formats.duration(row.longestOverrun())));
        }
        if (row.overlaps() > 0) {
            sentences.add(texts.text("overlaps", row.overlaps()));
        }
        if (row.expiries() > row.lateReleases()) {
            sentences.add(texts.text(row.profile().isMeantToStay() ? "expiries.intended" : "expiries", row.expiries()));
        }
        if (row.balance().recent().hasHands()) {
            sentences.add(texts.text("hands"));
        }
        return String.join("\n", sentences);
    }

    /** Returns what to do about the lease. */
    String advice(PatternSummary row) {
        return PatternColumns.expiresByDesign(row) || row.fit() == LeaseFit.FITS
                ? ""
                : texts.text("advice." + row.fit(), PatternColumns.durationOfVerdict(row));
    }
}
