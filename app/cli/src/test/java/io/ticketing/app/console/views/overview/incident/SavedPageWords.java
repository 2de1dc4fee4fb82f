package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.operations.action.audit.AuditFile;
import io.ticketing.problem.Problem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives tests in other packages the page of Save incident. */
public final class SavedPageWords {
    private SavedPageWords() {}

    public static String html(OverviewSnapshot snapshot, Path folder) {
        return new IncidentPage(new Incident(snapshot, List.of(), Map.of()))
                .write(
                        Optional.empty(),
                        new AuditFile(folder.resolve("audit.jsonl")),
                        new IncidentRecording.Missing(Problem.verbatim("simulated")));
    }
}
