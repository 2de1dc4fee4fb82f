package io.ticketing.app.console.views.blocking.waitgraph;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.operations.analysis.InsightFixture;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.InsightSnapshot;
import io.ticketing.app.operations.analysis.statistics.blocking.WaitLink;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.drawing.DrawingBuilder;
import io.ticketing.app.operations.output.drawing.DrawingElement;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.ScriptedLocks;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WaitGraphViewModelTest {
    private static final long START = 1_000 * SECOND;

    private final FakeInsights insights = new FakeInsights();
    private final WaitGraphViewModel model = new WaitGraphViewModel(insights);
    private final InsightFixture scene = new InsightFixture();
    private final EventScript script = new EventScript(START);
    private WaitGraphFormatter formatter =
            new WaitGraphFormatter(Texts.forPackageOf(WaitGraphView.class), NameTable.EMPTY);

    @BeforeEach
    void english() {
        Locale.setDefault(Locale.ENGLISH);
        formatter = new WaitGraphFormatter(Texts.forPackageOf(WaitGraphView.class), NameTable.EMPTY);
    }

    @Test
    void aCycleIsMarkedInTheTableAndShowsWhatEndsIt() {
        scene.keys(START, held("a", 1, 5, 30), held("b", 2, 6, 9));
        script.queued(1, "b").queued(2, "a").queued(3, "a");
        show();
        script.after(SECOND / 4);
        show();
        assertThat(model.cycles()).hasSize(1);

        assertThat(formatter.end(model.cycles().getFirst(), script.now))
                .isEqualTo("The lease of b (token 6) expires first, in 8.8 s.");
        assertThat(model.links()).filteredOn(model::isOnCycle).hasSize(2);
        assertThat(model.links()).hasSize(3);
    }

    @Test
    void thePictureHasABoxForEachPartyAndKeyAndRedArrowsAroundTheCycle() {
        scene.keys(START, held("a", 1, 5, 30), held("b", 2, 6, 9));
        script.queued(1, "b").queued(2, "a").queued(3, "a");
        show();
        script.after(SECOND / 4);
        show();
        GraphLayout layout = GraphLayout.of(model.links(), model::isOnCycle);

        assertThat(layout.positions()).hasSize(5);
        assertThat(layout.positions().values()).doesNotHaveDuplicates();
        assertThat(layout.arrows()).hasSize(5);
        assertThat(layout.arrows().values()).filteredOn(isCircle -> isCircle).hasSize(4);
        assertThat(texts(picture())).extracting(DrawingElement.Text::text).contains("a", "b", "2", "10.0.3.1:4000");
    }

    @Test
    void inThePictureOfABusyServerEveryNameCanBeRead() {
        scene.keys(START, held("a", 1, 5, 30), held("b", 2, 6, 30), held("c", 3, 7, 30), held("d", 2, 8, 30));
        script.queued(4, "a")
                .queued(4, "b")
                .queued(5, "a")
                .queued(5, "c")
                .queued(2, "c")
                .queued(6, "d");
        script.queued(1, "c").queued(3, "c").queued(7, "a");
        show();
        Drawing picture = picture();
        List<DrawingElement.Text> texts = texts(picture);

        assertThat(texts).hasSizeGreaterThan(10).allSatisfy(text -> {
            assertThat(text.x() + widthOf(text)).isLessThanOrEqualTo(picture.width());
            assertThat(texts)
                    .filteredOn(other -> !other.equals(text) && covers(text, other))
                    .isEmpty();
        });
    }

    @Test
    void theBoxesOfTheDiagramShareTheAvailableWidth() {
        scene.keys(START, held("a", 1, 5, 30), held("b", 2, 6, 9));
        script.queued(2, "a");
        show();

        for (double ems : new double[] {50, 90}) {
            assertThat(new WaitGraphRenderer(formatter, model.links(), model::isOnCycle, ems).width(1))
                    .isBetween(ems - 5, ems);
        }
    }

    private Drawing picture() {
        WaitGraphRenderer renderer = new WaitGraphRenderer(formatter, model.links(), model::isOnCycle, 120);
        DrawingBuilder builder = new DrawingBuilder(renderer.width(12), renderer.height(12), 12);
        renderer.draw(builder);
        return builder.build();
    }

    private static List<DrawingElement.Text> texts(Drawing picture) {
        return picture.elements().stream()
                .filter(DrawingElement.Text.class::isInstance)
                .map(DrawingElement.Text.class::cast)
                .toList();
    }

    private static double widthOf(DrawingElement.Text text) {
        return new DrawingBuilder(1, 1, text.size()).widthOf(text.text());
    }

    private static boolean covers(DrawingElement.Text one, DrawingElement.Text other) {
        return Math.abs(one.y() - other.y()) < one.size()
                && one.x() < other.x() + widthOf(other)
                && other.x() < one.x() + widthOf(one);
    }

    @Test
    void aCycleInferredFromSharedConnectionsIsShownAsOnlyPossible() {
        scene.keys(START, held("a", 71, 5, 30), held("b", 81, 6, 30));
        script.queued(72, "b").queued(82, "a");
        show();
        script.after(SECOND / 4);
        show();
        assertThat(formatter.explanation(model.cycles().getFirst(), true)).contains("might still continue");
        assertThat(formatter.party(model.links().getFirst().waiter())).isEqualTo("10.0.3.7:4000, 2 owners");
    }

    @Test
    void aCycleIsADeadlockOnlyOnceTheDiagnosisCallsItOne() {
        ScriptedLocks locks =
                new ScriptedLocks(START).hold(1, "a").hold(2, "b").queue(1, "b").queue(2, "a");
        var _ = scene.of(locks, InsightQuery.DEFAULT);

        InsightSnapshot early = scene.at(InsightQuery.DEFAULT, START + SECOND);
        assertThat(Deadlocks.isDeadlock(early.graph().cycles().getFirst(), early.diagnosis()))
                .isFalse();

        InsightSnapshot late = scene.at(InsightQuery.DEFAULT, START + 5 * SECOND);
        assertThat(Deadlocks.isDeadlock(late.graph().cycles().getFirst(), late.diagnosis()))
                .isTrue();
    }

    @Test
    void rowsDoNotMoveUnderThePointer() {
        scene.keys(START, held("a", 1, 5, 30));
        script.queued(2, "a");
        show();
        List<WaitLink> before = List.copyOf(model.links());
        model.touch(script.now);
        script.after(SECOND / 2).queued(3, "a");
        show();
        assertThat(model.links()).isEqualTo(before);
        script.after(2 * SECOND);
        show();
        assertThat(model.links()).hasSize(2);
    }

    @Test
    void anExpiredLeaseDoesNotCountDownBelowZero() {
        scene.keys(START, held("a", 1, 5, 1));
        script.queued(2, "a").after(SECOND);
        show();
        assertThat(formatter.leaseEnds(model.links().getFirst(), script.now)).isEqualTo("expired");
    }

    @Test
    void anOvertakingNamesBothRequests() {
        script.granted(1, 5, "a").queued(2, "a").queued(3, "a");
        script.released(MatrixRow.R1, 1, 5, 0, "a").handed(MatrixRow.R1, 3, 6, 5, 0, "a");
        show();
        assertThat(formatter.verdict(model.fairness()))
                .startsWith("According to the events that this console received, 1 of 2 grants");
        assertThat(formatter.error(model.errors().getFirst()))
                .isEqualTo("a: owner 2 (10.0.3.2:4000, event 2) was ahead in the queue, but owner 3"
                        + " (10.0.3.3:4000, event 3) got token 6 (rule R1 of the specification).");
    }

    @Test
    void withoutAnyGrantNothingIsClaimed() {
        show();
        assertThat(formatter.verdict(model.fairness())).isEqualTo("No grant has been checked yet.");
    }

    @Test
    void unobservedWaitersAreCounted() {
        scene.keys(START, held("a", 1, 5, 30));
        show();
        assertThat(formatter.leftOut(model.graph()))
                .isEqualTo("1 more waiter is not shown because the console missed its request");
    }

    private void show() {
        insights.setSnapshot(scene.see(script).at(InsightQuery.DEFAULT, script.now));
        model.tick(script.now);
    }

    private static ReportedKey held(String key, long owner, long token, long leaseSeconds) {
        long connection = EventScript.connectionOf(owner);
        ObservedHolder holder = new ObservedHolder(
                token,
                owner,
                connection,
                "10.0.3." + connection + ":4000",
                leaseSeconds * 1_000,
                START + leaseSeconds * SECOND,
                START,
                WireVersion.V0_3);
        return new ReportedKey(
                Key.of(key), ObservedKey.Holding.HELD, holder, 1, START, START, MatrixRow.A1, List.of(), List.of());
    }
}
