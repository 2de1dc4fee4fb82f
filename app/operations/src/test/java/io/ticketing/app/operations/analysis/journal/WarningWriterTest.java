package io.ticketing.app.operations.analysis.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.generator.Monitored;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.observer.proto.JournalEntry;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import org.junit.jupiter.api.Test;

class WarningWriterTest {
    @Test
    void theFirstSignOfAHangLeavesNoEntryOfItsOwn() {
        Scene scene = new Scene();
        Monitored server = scene.monitorWithOwnAnalyses();
        Analysis monitor = Analysis.withoutTimelines(new AnalysisRequest(), Monitored.CLOCK::wallMillisAt);
        server.follow(monitor, true);
        JournalWriter writer = new JournalWriter(server::write);
        scene.clients(3).forEach(client -> client.waiting(2).repeatCounting("aisle:1", 0.05, 3));
        scene.run(120);
        scene.client().waiting(10).leasing(3_000).take("aisle:1");
        SequencedSet<List<String>> written = new LinkedHashSet<>();

        scene.times(120, 1, _ -> {
            writer.write(monitor, NameTable.EMPTY, Monitored.CLOCK.at(scene.nowNanos()));
            written.add(server.journal().of(JournalEntry.KindCase.WARNING).values().stream()
                    .map(entry -> entry.getWarning().getKind())
                    .toList());
        });

        assertThat(written).containsExactly(List.of(), List.of("degraded"), List.of("hanging-holder"));
    }
}
