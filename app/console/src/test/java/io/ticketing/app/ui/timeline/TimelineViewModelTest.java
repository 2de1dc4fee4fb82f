package io.ticketing.app.ui.timeline;

import static io.ticketing.app.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.ticketing.app.EventScript;
import io.ticketing.app.Observed;
import io.ticketing.app.drawing.DrawingBuilder;
import io.ticketing.app.drawing.DrawingElement;
import io.ticketing.app.drawing.ThemeColour;
import io.ticketing.app.drawing.Ticks;
import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.export.ExportedText;
import io.ticketing.app.export.RowSource;
import io.ticketing.app.insight.InsightFixture;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.insight.locks.LockSpan;
import io.ticketing.app.names.NameTable;
import io.ticketing.app.ui.FakeInsights;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimelineViewModelTest {
    private static final long START = 10_000 * SECOND;

    private final FakeInsights insights = new FakeInsights();
    private final TimelineViewModel model =
            new TimelineViewModel(insights, () -> new ClockMapping(START, 1_700_000_000_000L));
    private final InsightFixture scene = new InsightFixture();
    private final EventScript script = new EventScript(START);

    @BeforeEach
    void english() {
        Locale.setDefault(Locale.ENGLISH);
    }

    @Test
    void aKeyHasItsHoldsInTheFirstLaneAndWaitsBelow() {
        scriptHandover();
        assertThat(model.showTyped("k", false)).isEmpty();
        show();
        assertThat(model.lanes().count()).as("until single waits are asked for").isOne();
        model.singleWaitsProperty().set(true);
        assertThat(model.lanes().bars())
                .extracting(placed -> placed.span().kind() + " " + placed.span().owner() + " in " + placed.lane())
                .containsExactlyInAnyOrder("HOLD 1 in 0", "WAIT 2 in 1", "WAIT 3 in 2", "HOLD 2 in 0");
    }

    @Test
    void workPastTheLeaseIsDrawnOverTheNextHolderAndLeadsToTheExpiredHold() {
        script.granted(1, 5, "k").after(30 * SECOND).expired(1, 5, 30_000, "k").granted(2, 6, "k");
        script.after(45 * SECOND).notCurrent(1, 5, "k").after(30 * SECOND);
        model.showTyped("k", false);
        show();
        TimelineRenderer renderer = new TimelineRenderer(
                model, new TimelineFormatter(Texts.forPackageOf(TimelineView.class), NameTable.EMPTY));
        DrawingBuilder builder = new DrawingBuilder(600, 300, 10);

        renderer.draw(builder);

        // Only the last minute is shown, so the expired hold's own bar is out of view.
        DrawingElement.Box strip = builder.build().elements().stream()
                .filter(DrawingElement.Box.class::isInstance)
                .map(DrawingElement.Box.class::cast)
                .filter(box -> box.colour() == ThemeColour.ALARM)
                .findFirst()
                .orElseThrow();
        assertThat(List.of(strip.x(), strip.width())).containsExactly(0.0, 300.0);
        assertThat(renderer.at(100, strip.y() + 1).map(LockSpan::fencingToken)).contains(5L);
        assertThat(renderer.at(100, strip.y() - 5).map(LockSpan::fencingToken)).contains(6L);
    }

    @Test
    void anOwnerHasALaneForEachKey() {
        script.granted(2, 5, "a").after(SECOND).granted(2, 6, "b").after(SECOND);
        assertThat(model.showTyped("2", true)).isEmpty();
        show();
        assertThat(model.lanes().keys()).containsExactly(Optional.of(Key.of("a")), Optional.of(Key.of("b")));
    }

    @Test
    void anInvalidKeyOrOwnerIsReported() {
        assertThat(model.showTyped("a b", false)).contains(TimelineViewModel.InputError.NO_KEY);
        assertThat(model.showTyped("-1", true)).contains(TimelineViewModel.InputError.NO_OWNER);
        assertThat(model.subject()).isEmpty();
        assertThat(model.showTyped("18446744073709551615", true)).isEmpty();
        assertThat(model.subject()).contains(new Subject.OfOwner(-1));
        assertThat(model.showTyped("#c3c25506…", true))
                .as("as a client is named")
                .isEmpty();
        assertThat(model.subject()).contains(new Subject.OfOwner(0xC3C2_5506_0000_0007L));
    }

    @Test
    void whileFollowingThePresentStaysAtTheEndEvenWhenZooming() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        model.zoom(0.5, 0.2);
        assertThat(model.span()).isEqualTo(new Span(script.now, 30 * SECOND));
        script.after(SECOND);
        show();
        assertThat(model.span().endNanos()).isEqualTo(script.now);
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
    void theTimelineNeverMovesIntoTheFutureNorZoomsBeyondMillisecondsAndHours() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        model.move(3);
        assertThat(model.span().endNanos()).isEqualTo(script.now);
        model.zoom(2, 0.5);
        assertThat(model.span().endNanos()).isEqualTo(script.now);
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
        assertThat(model.lanes().bars()).isEmpty();
    }

    @Test
    void moreThanAThousandWaitersAreDrawnAsFarAsThereAreLanesAndTheOthersCounted() {
        script.granted(1, 5, "k");
        for (int i = 0; i < 1_080; i++) {
            script.queued(100 + i, "k");
        }
        script.after(SECOND);
        model.showTyped("k", false);
        show();
        model.singleWaitsProperty().set(true);
        assertThat(model.lanes().count()).isEqualTo(1_000);
        assertThat(model.lanes().leftOut()).isEqualTo(81);
        TimelineFormatter formatter = new TimelineFormatter(Texts.forPackageOf(TimelineView.class), NameTable.EMPTY);
        assertThat(formatter.leftOut(model.line(), model.lanes(), model.span())).isEqualTo("81 waits not drawn");
    }

    @Test
    void aClockChangeIsReportedWhileEarlierTimesAreShown() {
        script.granted(1, 5, "k");
        model.showTyped("k", false);
        show();
        script.setClock(-3_600_000).after(SECOND).released(MatrixRow.R2, 1, 5, 1_000, "k");
        show();
        TimelineFormatter formatter = new TimelineFormatter(Texts.forPackageOf(TimelineView.class), NameTable.EMPTY);
        assertThat(formatter.leftOut(model.line(), model.lanes(), model.span()))
                .startsWith("times before ")
                .contains("60 min 00 s early");
        script.after(120 * SECOND);
        show();
        assertThat(formatter.leftOut(model.line(), model.lanes(), model.span())).isEmpty();
    }

    @Test
    void aBarIsDescribedWithExactValuesAndItsOutcome() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        TimelineFormatter formatter = new TimelineFormatter(Texts.forPackageOf(TimelineView.class), NameTable.EMPTY);
        LockSpan first = model.lanes().bars().getFirst().span();
        assertThat(formatter.exact(first, model))
                .startsWith("held  k  token 5  owner 1  10.0.3.1:4000  ")
                .endsWith(" (3.0 s)  released");
        assertThat(formatter.labels(first)).startsWith("5  10.0.3.1:4000 #0001", "5 #0001", "5");
    }

    @Test
    void aBarTooShortForItsTokenShowsTheLastDigits() {
        script.granted(1, 30_931_200_005_012L, "k").after(SECOND);
        model.showTyped("k", false);
        show();
        TimelineFormatter formatter = new TimelineFormatter(Texts.forPackageOf(TimelineView.class), NameTable.EMPTY);
        assertThat(formatter.labels(model.lanes().bars().getFirst().span()))
                .endsWith("30931200005012 #0001", "30931200005012", "…5012");
    }

    @Test
    void holdsAreDrawnAndExportedWithTheWaits() {
        scriptHandover();
        model.showTyped("k", false);
        show();
        TimelineRenderer renderer = new TimelineRenderer(
                model, new TimelineFormatter(Texts.forPackageOf(TimelineView.class), NameTable.EMPTY));
        DrawingBuilder builder = new DrawingBuilder(1_000, renderer.fullHeight(12), 12);
        renderer.draw(builder);
        assertThat(builder.build().elements())
                .filteredOn(DrawingElement.Outline.class::isInstance)
                .hasSize(model.lanes().bars().size());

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
                .allMatch(wall -> wall % 10_000 == 0);
        assertThat(Ticks.of(Span.MIN_NANOS / 1_000_000, 1_764_590_465_250L, 10))
                .hasSize(11)
                .allMatch(Ticks.Tick::isFine);
        assertThat(Ticks.of(Span.MAX_NANOS / 1_000_000, 1_764_590_465_250L, 10)).hasSizeBetween(3, 10);
    }

    @Test
    void twoHundredWaitersAreOneAreaAndOnDemandEachCanBeRead() {
        script.granted(1, 5, "k");
        for (int i = 1; i <= 200; i++) {
            script.after(SECOND / 10).queued(10L * i, "k");
        }
        script.after(20 * SECOND);
        model.showTyped("k", false);
        show();
        assertThat(model.depth().at(START + 5 * SECOND)).isEqualTo(50);
        assertThat(drawnTexts(0)).contains("up to 200 waiting").noneMatch(text -> text.startsWith("10.0.3."));

        model.singleWaitsProperty().set(true);
        assertThat(IntStream.range(0, 20)
                        .boxed()
                        .flatMap(page -> drawnTexts(10 * page).stream())
                        .distinct())
                .filteredOn(text -> text.startsWith("10.0.3."))
                .hasSize(200);
    }

    @Test
    void aShortPeakOfTheQueueIsNotLost() {
        script.queued(2, "k")
                .after(25 * SECOND)
                .queued(3, "k")
                .after(1_000_000)
                .timedOut(3, 1, "k")
                .after(34 * SECOND);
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
        assertThat(drawnTexts(0)).doesNotContain("R*");
        script.from("10.9.9.9:1").released(MatrixRow.R1, 2, 6, 1_000, "k").after(SECOND);
        show();
        assertThat(drawnTexts(0)).contains("R*").doesNotContain("forced release");
    }

    private List<String> drawnTexts(int scrolledLanes) {
        TimelineRenderer renderer = new TimelineRenderer(
                model, new TimelineFormatter(Texts.forPackageOf(TimelineView.class), NameTable.EMPTY));
        DrawingBuilder builder = new DrawingBuilder(1_000, 500, 12);
        renderer.scrollTo(scrolledLanes);
        renderer.draw(builder);
        return builder.build().elements().stream()
                .flatMap(element -> element instanceof DrawingElement.Text text && text.y() < 500
                        ? Stream.of(text.text())
                        : Stream.empty())
                .toList();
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
