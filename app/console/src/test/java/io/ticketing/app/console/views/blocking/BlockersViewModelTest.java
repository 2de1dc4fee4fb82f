package io.ticketing.app.console.views.blocking;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.operations.analysis.InsightFixture;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.testing.ScriptedLocks;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BlockersViewModelTest {
    private static final long START = 7_200 * SECOND;

    private final ScriptedLocks locks = new ScriptedLocks(START);
    private final InsightFixture insight = new InsightFixture();
    private final FakeInsights insights = new FakeInsights();
    private final BlockersViewModel model = new BlockersViewModel(insights);

    @Test
    void aHolderExpandsToItsVictimsWithBlockersFirstAndStaysExpanded() {
        locks.hold(1, "a")
                .hold(3, "b")
                .queue(2, "a")
                .queue(3, "a")
                .queue(4, "b")
                .after(1);
        assertThat(show()).containsExactly("0 HOLDER 1 a", "0 HOLDER 3 b");
        model.setOpen(model.shown().getFirst().value().blocker(), true);
        locks.after(1);
        assertThat(show())
                .containsExactly(
                        "0 HOLDER 1 a",
                        "1 KEY 1 a",
                        "2 VICTIM 3 a",
                        "3 KEY 3 b",
                        "4 VICTIM 4 b",
                        "2 VICTIM 2 a",
                        "0 HOLDER 3 b");
    }

    @Test
    void valuesUpdateButRowsDoNotMoveUnderThePointer() {
        locks.hold(1, "a").hold(2, "b").queue(3, "a").after(1);
        show();
        locks.queue(4, "b").queue(5, "b").after(5);
        model.touch(locks.script.now);
        assertThat(show()).containsExactly("0 HOLDER 1 a");
        assertThat(model.shown().getFirst().value().causedNanos()).isEqualTo(6 * SECOND);
        locks.after(2);
        assertThat(show()).containsExactly("0 HOLDER 2 b", "0 HOLDER 1 a");
    }

    @Test
    void theExportIncludesCollapsedTreesAndServiceNames() {
        locks.hold(1, "a").disconnect("a").queue(2, "a").after(40);
        show();
        ClockMapping now = new ClockMapping(START, 0);
        NameLookup lookup = new NameTable(List.of(new NameRow("", "10.0.3.1", new Service("billing", "", "", ""))));
        List<String> lines = ExportedText.csv(new BlockerColumns(lookup, () -> now).sheet(model.all(), now));
        assertThat(lines).hasSize(4);
        assertThat(lines.get(1))
                .startsWith("HOLDER,0,billing (10.0.3.1:4000),1,a,1,0,40000,")
                .endsWith(",false,GONE,1,,");
    }

    @Test
    void aConvoyNamesItsKeyAndBlamesNoHolder() {
        locks.hold(1, "hot").queue(2, "hot").queue(3, "hot").queue(4, "hot").queue(5, "hot");
        for (long turn = 0; turn < 40; turn++) {
            locks.after(1).release("hot").queue(1 + turn % 5, "hot");
        }
        show();
        ClockMapping now = new ClockMapping(START, 0);
        BlockerColumns columns = new BlockerColumns(NameTable.EMPTY, () -> now);

        assertThat(Stream.of("WHO", "KEYS", "PRESENCE")
                        .map(id -> columns.get(id).text(model.all().getFirst(), START)))
                .containsExactly("hot", "Many holders in turn", "");
        List<String> lines = ExportedText.csv(columns.sheet(model.all(), now));
        assertThat(lines.get(1)).startsWith("CONVOY,0,,,hot,4,").endsWith(",40,1000");
        assertThat(lines.get(2)).startsWith("KEY,1,,,hot,");
    }

    @Test
    void aHolderIsShownWithAllItsKeysIncludingUncontendedOnes() {
        for (int shard = 0; shard < 200; shard++) {
            locks.hold(1, "shard:" + shard);
        }
        locks.queue(2, "shard:91").after(5);
        show();

        assertThat(new BlockerColumns(NameTable.EMPTY, () -> new ClockMapping(START, 0))
                        .get("KEYS")
                        .text(model.all().getFirst(), START))
                .isEqualTo("shard:91 and 199 more");
    }

    @Test
    void longWaitingTimeIsShownInHours() {
        locks.hold(1, "a");
        for (int i = 0; i < 40; i++) {
            locks.queue(100 + i, "a");
        }
        locks.after(300);
        show();
        assertThat(new BlockerColumns(NameTable.EMPTY, () -> new ClockMapping(START, 0))
                        .get("CAUSED")
                        .text(model.all().getFirst(), START))
                .isEqualTo("3 h 20 min");
    }

    private List<String> show() {
        insights.setSnapshot(insight.of(locks, InsightQuery.DEFAULT));
        model.tick(locks.script.now);
        return LiveRow.values(model.shown()).stream()
                .map(row -> row.depth() + " " + row.kind() + " "
                        + row.snapshot().owner() + " " + row.key().text())
                .toList();
    }
}
