package io.ticketing.app.console.views.timeline;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.operations.analysis.InsightFixture;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.locks.LockSpan;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.output.drawing.Ticks;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.output.export.RowSource;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimelineViewModelTest {
    private static final long START = 10_000 * SECOND;
    private static final long MILLI = 1_000_000L;

    private final FakeInsights insights = new FakeInsights();
    private final TimelineViewModel model =
            new TimelineViewModel(insights, () -> new ClockMapping(START, 1_700_000_000_000L));
    private final TimelineFormatter formatter =
            new TimelineFormatter(Texts.forPackageOf(TimelineView.class), NameTable.EMPTY);
    private final TimelineRenderer renderer = new TimelineRenderer(model, formatter);
    private final InsightFixture scene = new InsightFixture();
    private final EventScript script = new EventScript(START);

    @BeforeEach
    void english() {
        Locale.setDefault(Locale.ENGLISH);
    }

    @Test
    void aPatternHasALaneForEachOfItsKeys() {
        script.granted(1, 5, "order:1")
                .granted(2, 6, "stock:1")
                .after(SECOND)
                .queued(3, "order:2")
                .after(SECOND);
        assertThat(model.showTyped("order:*", false)).isEmpty();
        show();
        assertThat(rows()).containsExactly("order:1 [HOLD]", "order:2 [WAIT]");
    }

    @Test
    void eachClientOfAKeyHasALaneWithItsWaitsAndHolds() {
        scriptHandover();
        showKey();
        assertThat(rows())
                .containsExactly("10.0.3.1:4000 [HOLD]", "10.0.3.2:4000 [WAIT, HOLD]", "10.0.3.3:4000 [WAIT]");
        assertThat(texts(draw())).contains("Holder", "Waiting", "Peak: 2", "10.0.3.2:4000", "End of lease");
    }

    @Test
    void concurrentRequestsOfOneClientGetRowsAndAHoldContinuesItsWait() {
        script.granted(71, 5, "k").after(SECOND).queued(72, "k").after(SECOND);
        script.released(MatrixRow.R1, 71, 5, 2_000, "k").handed(MatrixRow.R1, 72, 6, 5, 1_000, "k");
        showKey();
        assertThat(rows()).containsExactly("10.0.3.7:4000 [HOLD]", "10.0.3.7:4000 [WAIT, HOLD]");
        assertThat(texts(draw())).containsOnlyOnce("10.0.3.7:4000");
    }

    @Test
    void rowsKeepTheirPositionsWhileThePointerIsOverThem() {
        scriptHandover();
        showKey();
        model.setKeepsRows(true);
        script.after(100 * SECOND).queued(4, "k");
        show();
        assertThat(rows()).hasSize(4).startsWith("10.0.3.1:4000 []");
        model.setKeepsRows(false);
        show();
        assertThat(rows()).hasSize(3).startsWith("10.0.3.2:4000 [HOLD]");
    }

    @Test
    void theLeaseOfAReleasedHoldIsDrawnOnlyWhileTheHoldIsSelected() {
        script.granted(1, 5, "k")
                .after(SECOND)
                .released(MatrixRow.R2, 1, 5, 1_000, "k")
                .after(40 * SECOND);
        showKey();
        assertThat(boxes(draw(), ThemeColour.TEXT)).isEmpty();

        model.highlightNeighbor(-1);
        assertThat(boxes(draw(), ThemeColour.TEXT))
                .extracting(box -> box.x() + 1)
                .containsExactly(renderer.layout().x(START + 30 * SECOND));
    }

    @Test
    void theEndOfALeaseThatRanOutIsMarked() {
        script.granted(1, 5, "k").after(30 * SECOND).expired(1, 5, 30_000, "k").after(10 * SECOND);
        showKey();
        assertThat(boxes(draw(), ThemeColour.TEXT))
                .extracting(box -> box.x() + 1)
                .containsExactly(renderer.layout().x(START + 30 * SECOND));
    }

    @Test
    void workPastTheLeaseIsRedOnlyOnceALateReleaseProvesIt() {
        script.granted(1, 5, "k").after(30 * SECOND).expired(1, 5, 30_000, "k").granted(2, 6, "k");
        script.after(10 * SECOND);
        showKey();
        assertThat(boxes(draw(), ThemeColour.ALARM)).isEmpty();

        script.notCurrent(1, 5, "k").after(SECOND);
        show();
        List<DrawingElement.Box> red = boxes(draw(), ThemeColour.ALARM);
        TimelineLayout layout = renderer.layout();
        assertThat(red)
                .as("in the line of holders and in the client's lane")
                .hasSize(2)
                .allSatisfy(box -> {
                    assertThat(box.x()).isEqualTo(layout.x(START + 30 * SECOND));
                    assertThat(box.x() + box.width()).isEqualTo(layout.x(START + 40 * SECOND));
                    assertThat(renderer.at(box.x() + 50, box.y() + 2).map(LockSpan::fencingToken))
                            .contains(5L);
                });
        assertThat(renderer.at(red.getFirst().x() + 50, layout.holdersTop() + 8).map(LockSpan::fencingToken))
                .contains(6L);
        assertThat(texts(draw())).contains("10 s without the lock");
    }

    @Test
    void workPastTheLeaseIsDrawnEvenIfItsHoldIsOutOfView() {
        script.granted(1, 5, "k").after(30 * SECOND).expired(1, 5, 30_000, "k");
        script.after(45 * SECOND).notCurrent(1, 5, "k").after(30 * SECOND);
        showKey();
        assertThat(boxes(draw(), ThemeColour.ALARM))
                .hasSize(2)
                .allMatch(box -> box.x() == renderer.layout().left());
        assertThat(boxes(draw(), ThemeColour.EXPIRED)).isEmpty();
    }

    @Test
    void aTimeoutIsACrossAndNotRed() {
        script.queued(2, "k").after(5 * SECOND).timedOut(2, 5_000, "k").after(SECOND);
        showKey();
        assertThat(texts(draw())).contains("Timeout or disconnect");
        assertThat(boxes(draw(), ThemeColour.ALARM)).isEmpty();
    }

    @Test
    void anOwnerHasALaneForEachKey() {
        script.granted(2, 5, "a").after(SECOND).granted(2, 6, "b").after(SECOND);
        assertThat(model.showTyped("2", true)).isEmpty();
        show();
        assertThat(rows()).containsExactly("a [HOLD]", "b [HOLD]");
    }

    @Test
    void manyKeysOfAClientShareTheLaneOfTheirPattern() {
        script.granted(2, 1, "job:nightly");
        for (int i = 2; i < 100; i++) {
            script.after(MILLI).granted(2, i, "order:" + i).after(MILLI).released(MatrixRow.R2, 2, i, 1, "order:" + i);
        }
        assertThat(model.showTyped("10.0.3.2:4000", true)).isEmpty();
        show();
        assertThat(model.rows())
                .extracting(row -> formatter.name(row.lane()))
                .containsExactly("job:nightly", "order:*");
    }

    @Test
    void veryManyClientsShareTheLaneOfTheirHost() {
        script.addresses = connection -> "10.0.3." + connection % 2 + ":" + connection;
        for (int i = 1; i <= 600; i++) {
            script.after(MILLI).granted(10L * i, i, "k").after(MILLI).released(MatrixRow.R2, 10L * i, i, 1, "k");
        }
        showKey();
        assertThat(model.rows()).extracting(row -> formatter.name(row.lane())).containsExactly("10.0.3.1", "10.0.3.0");
    }

    @Test
    void thousandsOfShortHoldsAreAFewShapesAndAnExpiryAmongThemStaysVisible() {
        for (int i = 1; i <= 5_000; i++) {
            script.after(MILLI).granted(1, i, "k").after(5 * MILLI);
            if (i == 2_500) {
                script.expired(1, i, 5, "k");
            } else {
                script.released(MatrixRow.R2, 1, i, 5, "k");
            }
        }
        showKey();
        Drawing drawing = draw();
        assertThat(drawing.elements()).hasSizeLessThan(100);
        assertThat(texts(drawing)).contains("4,999 short holds");
        assertThat(boxes(drawing, ThemeColour.EXPIRED)).hasSize(2);
    }

    @Test
    void missedEventsAreAGapThatExplainsItself() {
        script.granted(1, 5, "k");
        showKey();
        scene.see(17, script.after(20 * SECOND).queued(2, "k"));
        show();
        assertThat(texts(draw())).contains("17 events missed", "Not observed");
        assertThat(renderer.gapAt(renderer.layout().x(START + 10 * SECOND))).isPresent();
        assertThat(renderer.gapAt(renderer.layout().x(START - 10 * SECOND))).isEmpty();
    }

    @Test
    void aFailoverIsNamedAsOne() {
        scene.leads(0, 1, START);
        script.granted(1, 5, "k");
        showKey();
        scene.leads(2, 2, script.after(2 * SECOND).now);
        script.after(20 * SECOND).queued(2, "k");
        show();
        assertThat(texts(draw()))
                .contains("Failover to n2", "Failover or restart")
                .doesNotContain("Not observed");
    }

    @Test
    void aRestartIsNamedAsOne() {
        script.granted(1, 5, "k");
        showKey();
        scene.restarts(START + SECOND, script.after(6 * SECOND).now);
        script.after(20 * SECOND).granted(2, 6, "k");
        show();

        assertThat(texts(draw())).contains("Restart", "Failover or restart").doesNotContain("Not observed");
        assertThat(renderer.gapAt(renderer.layout().x(START + 3 * SECOND))
                        .map(gap -> formatter.details(gap, model).facts()))
                .contains("The server restarted and lost its locks.");
    }

    @Test
    void theLabelOfALaneAndItsSelectedBarLeadToItsClientOrKey() {
        scriptHandover();
        showKey();
        draw();
        double firstRow = renderer.layout().rowsTop() + 2;
        assertThat(renderer.linkAt(20, firstRow).flatMap(Lane::subject)).contains(new Subject.OfAddress("10.0.3.1"));
        assertThat(renderer.linkAt(600, firstRow)).isEmpty();

        model.showTyped("10.0.3.2", true);
        show();
        model.highlightNeighbor(-1);
        assertThat(model.highlightedLane().flatMap(Lane::subject)).contains(new Subject.OfKey(Key.of("k")));
    }

    @Test
    void theKeyboardStepsThroughTheBarsFromTheNewest() {
        scriptHandover();
        showKey();
        model.highlightNeighbor(-1);
        assertThat(model.highlighted().map(LockSpan::fencingToken)).contains(6L);
        model.highlightNeighbor(-1);
        script.after(SECOND);
        show();
        assertThat(model.highlighted().map(LockSpan::owner)).contains(3L);
    }

    @Test
    void anEmptyTimelineSuggestsKeysWithWaitersAndThenKeysThatHadSome() {
        ScriptedLocks locks = new ScriptedLocks(START);
        locks.hold(1, "earlier")
                .queue(2, "earlier")
                .hold(3, "calm")
                .hold(4, "busy")
                .queue(5, "busy")
                .queue(6, "busy");
        locks.after(20).release("earlier").after(5);
        model.showTyped("unknown", false);
        insights.setSnapshot(scene.of(locks, insights.query()));
        model.tick(locks.script.now);
        assertThat(model.hasNoActivity()).isTrue();
        assertThat(model.suggestions())
                .containsExactly(new ContendedKey(Key.of("busy"), 2), new ContendedKey(Key.of("earlier"), 0));
    }

    @Test
    void aPausedTimelineOfThePastIsTheSameDrawingWhileTimePasses() {
        scriptHandover();
        script.released(MatrixRow.R1, 2, 6, 1_000, "k").timedOut(3, 2_000, "k").after(10 * SECOND);
        showKey();
        model.move(-0.2);
        Drawing before = draw();
        script.after(5 * SECOND);
        show();
        assertThat(draw()).isEqualTo(before);
    }

    @Test
    void anInvalidKeyOrOwnerIsReported() {
        assertThat(model.showTyped("a b", false)).contains(TimelineViewModel.InputError.NO_KEY);
        assertThat(model.showTyped("-1", true)).contains(TimelineViewModel.InputError.NO_CLIENT);
        assertThat(model.subject()).isEmpty();
        assertThat(model.showTyped("18446744073709551615", true)).isEmpty();
        assertThat(model.subject()).contains(new Subject.OfOwner(-1));
        assertThat(model.showTyped("#c3c25506…", true))
                .as("as a client is named")
                .isEmpty();
        assertThat(model.subject()).contains(new Subject.OfOwner(0xC3C2_5506_0000_0007L));
    }

    @Test
    void whileFollowingThePresentStaysNearTheEndEvenWhenZooming() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        model.zoom(0.5, 0.2);
        assertThat(model.span()).isEqualTo(new Span(script.now + 3 * SECOND, 30 * SECOND));
        script.after(SECOND);
        show();
        assertThat(model.span().at(0.9)).isEqualTo(script.now);
    }

    @Test
    void aMovedTimelineStopsFollowingAndZoomsAroundThePointer() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        model.move(-0.5);
        assertThat(model.followingProperty().get()).isFalse();
        Span stopped = model.span();
        script.after(5 * SECOND);
        show();
        assertThat(model.span()).isEqualTo(stopped);
        long pointedAt = stopped.at(0.25);
        model.zoom(1 / 3.0, 0.25);
        assertThat(model.span().share(pointedAt)).isCloseTo(0.25, within(1e-6));
    }

    @Test
    void theTimelineNeverMovesFarIntoTheFutureNorZoomsBeyondMillisecondsAndHours() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        model.move(3);
        assertThat(model.span().at(0.9)).isEqualTo(script.now);
        model.zoom(2, 0.5);
        assertThat(model.span().at(0.9)).isEqualTo(script.now);
        for (int i = 0; i < 100; i++) {
            model.zoom(0.1, 0.5);
        }
        assertThat(model.span().lengthNanos()).isEqualTo(Span.MIN_NANOS);
        for (int i = 0; i < 100; i++) {
            model.zoom(10, 0.5);
        }
        assertThat(model.span().lengthNanos()).isEqualTo(Span.MAX_NANOS);
    }

    @Test
    void dataForThePreviousSubjectIsNotShown() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        model.show(new Subject.OfKey(Key.of("other")));
        model.tick(script.now);
        assertThat(model.rows()).isEmpty();
    }

    @Test
    void anExportedPictureSaysWhichRowsItLeavesOut() {
        for (int i = 0; i < 1_080; i++) {
            script.queued(100 + 10 * i, "k");
        }
        script.after(SECOND);
        showKey();
        assertThat(texts(TimelinePicture.of(model, formatter))).contains("Timeline of k", "Rows 1–200 of 1,080");
    }

    @Test
    void aClockChangeIsReportedWhileEarlierTimesAreShown() {
        script.granted(1, 5, "k");
        model.showTyped("k", false);
        show();
        script.setClock(-3_600_000).after(SECOND).released(MatrixRow.R2, 1, 5, 1_000, "k");
        show();
        assertThat(formatter.clockWarning(model.line(), model.span()))
                .startsWith("Times before ")
                .contains("1 h too early");
        script.after(120 * SECOND);
        show();
        assertThat(formatter.clockWarning(model.line(), model.span())).isEmpty();
    }

    @Test
    void aBarIsDescribedWithExactValuesAndItsOutcome() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        TimelineFormatter.Details details = formatter.details(model.bars().getFirst(), model);
        assertThat(details.summary()).isEqualTo("10.0.3.1:4000 held the key for 3 s  ·  released");
        assertThat(details.facts()).contains("Lease until ").endsWith("Token 5  ·  Owner 1");
    }

    @Test
    void holdsAndWaitsAreExportedAsATable() {
        scriptHandover();
        showKey();
        List<LockSpan> bars = model.bars();
        assertThat(ExportedText.csv(
                        new BarColumns(model.nowNanos(), model.wallAt(), NameTable.EMPTY).sheet(RowSource.of(bars))))
                .hasSize(1 + 4)
                .anySatisfy(line -> assertThat(line)
                        .startsWith("HOLD,k,5,1,")
                        .endsWith(",3000,RELEASED,true,false,10.0.3.1:4000,"));
    }

    @Test
    void theAxisHasRoundTimesAtEveryZoomLevel() {
        Span minute = new Span(START, 60 * SECOND);
        assertThat(Ticks.of(minute.lengthNanos() / 1_000_000, 1_764_590_465_250L, 10))
                .extracting(Ticks.Tick::wallMillis)
                .hasSize(6)
                .allMatch(wall -> wall % 10_000 == 0);
        assertThat(Ticks.of(Span.MIN_NANOS / 1_000_000, 1_764_590_465_250L, 10))
                .hasSize(11)
                .allMatch(Ticks.Tick::isFine);
        assertThat(Ticks.of(Span.MAX_NANOS / 1_000_000, 1_764_590_465_250L, 10)).hasSizeBetween(3, 10);
    }

    @Test
    void twoHundredWaitersScrollBelowTheirHolder() {
        script.granted(1, 5, "k");
        for (int i = 1; i <= 200; i++) {
            script.after(SECOND / 10).queued(10L * i, "k");
        }
        script.after(20 * SECOND);
        model.showTyped("k", false);
        show();
        assertThat(model.depth().at(START + 5 * SECOND)).isEqualTo(50);
        Set<String> labels = new HashSet<>();
        for (int row = 0; row < 200; row += 10) {
            renderer.scrollTo(row);
            List<String> texts = texts(draw());
            assertThat(texts).contains("Peak: 200", "10.0.3.1:4000  ·  Token 5");
            labels.addAll(texts);
        }
        assertThat(labels)
                .filteredOn(text -> text.matches("10\\.0\\.3\\.\\d+:4000"))
                .hasSize(200);
    }

    @Test
    void aShortPeakOfTheQueueIsNotLost() {
        script.queued(2, "k")
                .after(35 * SECOND)
                .queued(3, "k")
                .after(1_000_000)
                .timedOut(3, 1, "k")
                .after(24 * SECOND);
        model.showTyped("k", false);
        show();
        assertThat(model.depth().peaks(model.span(), 3)).containsExactly(1, 2, 1);
    }

    @Test
    void aHolderAndQueueFromBeforeAnyEventAreShownAtTheirClockTime() {
        scene.keys(
                START,
                Observed.held(
                        "k",
                        5,
                        START + 10 * SECOND,
                        List.of(Observed.waiter(2, START - SECOND), Observed.waiter(3, START))));
        script.after(SECOND);
        model.showTyped("k", false);
        show();
        assertThat(model.bars())
                .extracting(span -> model.wallAt(span.fromNanos()))
                .containsExactly(1_700_000_000_000L - 20_000);
        assertThat(model.depth().at(script.now)).isEqualTo(2);
    }

    @Test
    void aReleaseFromAnotherHostIsMarkedAndNotCalledForced() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        assertThat(texts(draw())).doesNotContain("Released by another");
        script.from("10.9.9.9:1").released(MatrixRow.R1, 2, 6, 1_000, "k").after(SECOND);
        show();
        assertThat(texts(draw())).contains("Released by another").doesNotContain("Force release");
    }

    private List<String> rows() {
        return model.rows().stream()
                .map(row -> formatter.name(row.lane()) + " "
                        + row.bars().stream().map(LockSpan::kind).toList())
                .toList();
    }

    private Drawing draw() {
        DrawingBuilder builder = new DrawingBuilder(1_200, 500, 11);
        renderer.draw(builder);
        return builder.build();
    }

    private static List<String> texts(Drawing drawing) {
        return drawing.elements().stream()
                .flatMap(element ->
                        element instanceof DrawingElement.Text text ? Stream.of(text.text()) : Stream.empty())
                .toList();
    }

    /** Returns the filled rectangles of this color, without those of the legend. */
    private List<DrawingElement.Box> boxes(Drawing drawing, ThemeColour colour) {
        return drawing.elements().stream()
                .flatMap(element -> element instanceof DrawingElement.Box box ? Stream.of(box) : Stream.empty())
                .filter(box ->
                        box.colour() == colour && box.y() < renderer.layout().bottom())
                .toList();
    }

    private void showKey() {
        assertThat(model.showTyped("k", false)).isEmpty();
        show();
    }

    private void scriptHandover() {
        script.granted(1, 5, "k").after(SECOND).queued(2, "k").after(SECOND).queued(3, "k");
        script.after(SECOND).released(MatrixRow.R1, 1, 5, 3_000, "k").handed(MatrixRow.R1, 2, 6, 5, 2_000, "k");
        script.after(SECOND);
    }

    private void show() {
        insights.setSnapshot(scene.see(script).at(insights.query(), script.now));
        model.tick(script.now);
    }
}
