package io.ticketing.app.console.views.findings;

import io.ticketing.app.console.kit.MessageBanner;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.Statistic;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/** Says what an internal error has cost, so that an empty table or a key without a finding is not taken for a result. */
public final class FailureBanner extends MessageBanner {
    public FailureBanner() {
        super("failure-banner", MaterialDesignA.ALERT);
    }

    /** Shows what this snapshot lacks, or hides the banner if it is complete. */
    public void show(InsightSnapshot snapshot, FindingFormatter formatter) {
        DiagnosisScope scope = snapshot.diagnosis().scope();
        List<String> sentences = new ArrayList<>();
        if (scope.hasStopped()) {
            sentences.add(formatter.scope(scope));
        } else if (scope.isImpaired()) {
            sentences.addAll(formatter.failures(scope.failures()));
        }
        missingStatistics(snapshot).ifPresent(sentences::add);
        setMessage(String.join(" ", sentences));
    }

    /** Returns a sentence that names the statistics which have failed while the diagnosis goes on. */
    public static Optional<String> missingStatistics(InsightSnapshot snapshot) {
        if (snapshot.missing().isEmpty()
                || snapshot.isAwaited()
                || snapshot.diagnosis().scope().hasStopped()) {
            return Optional.empty();
        }
        Texts texts = Texts.forPackageOf(FailureBanner.class);
        List<String> names =
                snapshot.missing().stream().sorted().map(FailureBanner::nameOf).toList();
        return Optional.of(texts.text("missing", String.join(", ", names)));
    }

    private static String nameOf(Statistic statistic) {
        return Texts.forPackageOf(FailureBanner.class).text("statistic." + statistic);
    }
}
