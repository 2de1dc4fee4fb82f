package io.ticketing.app.console.shell.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.output.export.ExportOutcome;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.output.export.Picture;
import io.ticketing.app.operations.output.export.PictureFormat;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.output.export.Sheet;
import io.ticketing.app.operations.output.export.TableFormat;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.Store;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Properties;
import java.util.Queue;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExportViewModelTest {
    private static final Instant NOW = Instant.parse("2026-03-02T11:30:00Z");

    @TempDir
    private Path folder = Path.of("");

    private final List<String> keys = new ArrayList<>(List.of("a", "=b"));
    private final Queue<Runnable> disk = new ArrayDeque<>();
    private final Exportable table = new Exportable.Table(
            "keys",
            () -> new Sheet<String>(
                    List.of(
                            new Sheet.Field<>("key", Cell.Text::new),
                            new Sheet.Field<>("time", _ -> new Cell.Time(NOW.toEpochMilli()))),
                    RowSource.of(keys)));
    private final Exportable chart = new Exportable.Chart("drill-strip", () -> new DrawingBuilder(10, 10, 12).build());

    private InsightSnapshot insight = InsightSnapshot.NONE;
    private ExportViewModel model = model();

    @BeforeEach
    void begin() {
        model = model();
    }

    private ExportViewModel model() {
        return new ExportViewModel(
                List.of(table, chart),
                () -> insight,
                new ExportViewModel.ExportEnvironment(folder, ZoneId.of("Europe/Berlin"), NOW),
                (drawing, _) -> new Picture.Vector(drawing, colours()),
                disk::add,
                Runnable::run);
    }

    private static Map<ThemeColour, String> colours() {
        Map<ThemeColour, String> colours = new EnumMap<>(ThemeColour.class);
        for (ThemeColour colour : ThemeColour.values()) {
            colours.put(colour, "#000000");
        }
        return colours;
    }

    private ExportStatus export() {
        model.export();
        while (!disk.isEmpty()) {
            disk.remove().run();
        }
        return model.noteProperty().get();
    }

    private Path suggested(String name) {
        return folder.resolve(name);
    }

    @Test
    void theSuggestedNameHasContentAndTimeUntilTheUserTypesAnother() {
        assertThat(model.fileProperty().get())
                .isEqualTo(suggested("ticketing-keys-20260302-123000.csv").toString());
        model.chosenProperty().set(chart);
        model.pictureFormatProperty().set(PictureFormat.PNG);
        assertThat(model.fileProperty().get())
                .isEqualTo(
                        suggested("ticketing-drill-strip-20260302-123000.png").toString());

        model.fileProperty().set("mine.svg");
        assertThat(model.pictureFormatProperty().get()).isEqualTo(PictureFormat.SVG);
        model.chosenProperty().set(table);
        assertThat(model.fileProperty().get()).isEqualTo("mine.csv");
        model.fileProperty().set("mine.jsonl");
        assertThat(model.tableFormatProperty().get()).isEqualTo(TableFormat.JSON_LINES);
    }

    @ParameterizedTest
    @ValueSource(strings = {"blockers", "findings"})
    void whatAnInternalErrorHasCostIsNotWrittenAsAnEmptyFile(String id) {
        insight = InsightSnapshot.STOPPED;
        model.chosenProperty().set(new Exportable.Table(id, ((Exportable.Table) table).now()));

        assertThat(export()).isEqualTo(new ExportStatus.NoContent(false));
        assertThat(folder).isEmptyDirectory();

        insight = InsightSnapshot.NONE;
        assertThat(export()).isInstanceOf(ExportStatus.Ended.class);
    }

    @Test
    void theFindingsAreNotWrittenWhileMostOfThemWaitForTheHistory() {
        Analysis analysis = new Analysis(new AnalysisRequest(), _ -> 0);
        Store store = Store.onCallingThread(() -> 0);
        var _ = store.listen((state, changes) -> analysis.accept(state, changes, 0));
        Target server = Target.at(HostPort.DEFAULT);
        store.dispatch(new Action.TargetChosen(server, false));
        store.dispatch(new Action.Observed(server, new Signal.Snapshot(List.of(), 0, 0)));
        model.chosenProperty().set(new Exportable.Table("findings", ((Exportable.Table) table).now()));

        analysis.setLoadingHistory(OptionalDouble.of(0.5));
        analysis.refresh(0);
        insight = analysis.insight();
        assertThat(export()).isEqualTo(new ExportStatus.NoContent(true));

        analysis.setLoadingHistory(OptionalDouble.empty());
        analysis.refresh(0);
        insight = analysis.insight();
        assertThat(export()).isInstanceOf(ExportStatus.Ended.class);
    }

    @Test
    void theKeysNeedNoAnalysis() {
        insight = InsightSnapshot.STOPPED;

        assertThat(export()).isInstanceOf(ExportStatus.Ended.class);
    }

    @Test
    void eachExportThatNeedsTheAnalysisIsOneThatIsOffered() throws IOException {
        Properties texts = new Properties();
        try (InputStream in = ExportDialog.class.getResourceAsStream("strings.properties")) {
            texts.load(in);
        }

        assertThat(Stream.concat(
                        MissingContent.STATISTIC_BY_ID.keySet().stream(), MissingContent.IDS_OF_DIAGNOSIS.stream()))
                .allMatch(id -> texts.containsKey("what." + id));
    }

    @Test
    void theExportContainsTheDataFromWhenItStarted() throws IOException {
        model.fileProperty().set("k.csv");
        model.export();
        assertThat(model.noteProperty().get()).isEqualTo(new ExportStatus.Running(0));
        assertThat(folder.resolve("k.csv")).doesNotExist();
        keys.clear();
        disk.remove().run();

        assertThat(model.noteProperty().get())
                .isEqualTo(new ExportStatus.Ended(new ExportOutcome.Written(folder.resolve("k.csv"), 2, List.of())));
        assertThat(Files.readString(folder.resolve("k.csv")))
                .isEqualTo("key,time\r\na,2026-03-02T12:30:00.000+01:00\r\n'=b,2026-03-02T12:30:00.000+01:00\r\n");
    }

    @Test
    void noSecondExportStartsWhileOneIsRunning() {
        model.export();
        model.tableFormatProperty().set(TableFormat.JSON_LINES);
        model.tableFormatProperty().set(TableFormat.CSV);
        model.fileProperty().set("k.csv");
        assertThat(model.isRunning()).isTrue();
        model.export();

        assertThat(disk).hasSize(1);
    }

    @Test
    void aStoppedExportLeavesTheOldFileUntouched() throws IOException {
        Path there = Files.writeString(folder.resolve("k.csv"), "mine");
        model.fileProperty().set("k.csv");
        export();
        model.replace();
        assertThat(model.isRunning()).isTrue();
        model.stop();
        disk.remove().run();

        assertThat(model.noteProperty().get()).isEqualTo(new ExportStatus.Ended(new ExportOutcome.Cancelled(there)));
        assertThat(there).hasContent("mine");
        assertThat(export()).isEqualTo(new ExportStatus.FileExists(there));
    }

    @Test
    void anExistingFileIsOverwrittenOnlyByReplaceAfterTheQuestion() throws IOException {
        Path there = Files.writeString(folder.resolve("k.csv"), "mine");
        model.fileProperty().set("k.csv");
        assertThat(export()).isEqualTo(new ExportStatus.FileExists(there));
        assertThat(export()).isEqualTo(new ExportStatus.FileExists(there));

        model.fileProperty().set("other.csv");
        model.fileProperty().set("k.csv");
        model.replace();
        assertThat(disk).isEmpty();
        assertThat(there).hasContent("mine");

        export();
        model.replace();
        disk.remove().run();
        assertThat(there).content().startsWith("key,time");
    }

    @Test
    void anUnwritablePathIsReportedAndTheNameStays() {
        model.fileProperty().set("gone/k.csv");
        assertThat(export())
                .isEqualTo(new ExportStatus.Ended(new ExportOutcome.Failed(
                        folder.resolve("gone/k.csv"), Problem.verbatim("the folder does not exist"))));
        assertThat(model.fileProperty().get()).isEqualTo("gone/k.csv");

        model.fileProperty().set("a\0b");
        assertThat(export()).isEqualTo(new ExportStatus.InvalidFileName("a\0b"));
    }

    @Test
    void aChartIsWrittenAsAPicture() {
        model.chosenProperty().set(chart);
        model.fileProperty().set("c.svg");
        export();
        assertThat(folder.resolve("c.svg")).content().contains("<svg ", "</svg>");
    }
}
