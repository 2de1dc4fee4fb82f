package io.ticketing.app.operations.analysis.findings.stored;

import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.SuggestedStep;
import java.util.List;

/** Keeps a finding with many long keys from filling an entry. */
final class FindingSize {
    private static final int MAX_BYTES = JournalRules.MAX_ENTRY_BYTES / 4;

    private FindingSize() {}

    /** Shortens the finding's lists until it fits. The first of each list stays. */
    static FindingEntry limited(FindingEntry whole) {
        FindingEntry finding = whole;
        for (int most = 128; most > 0 && finding.getSerializedSize() > MAX_BYTES; most /= 2) {
            SuggestedStep step = whole.getStep();
            finding = whole.toBuilder()
                    .clearKeys()
                    .addAllKeys(first(whole.getKeysList(), most))
                    .clearEarlier()
                    .addAllEarlier(first(whole.getEarlierList(), most))
                    .setStep(step.toBuilder()
                            .clearHolds()
                            .addAllHolds(first(step.getHoldsList(), most))
                            .clearProbable()
                            .addAllProbable(first(step.getProbableList(), most)))
                    .build();
        }
        return finding;
    }

    private static <T> List<T> first(List<T> all, int most) {
        return all.subList(0, Math.min(most, all.size()));
    }
}
