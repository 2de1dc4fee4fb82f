package io.ticketing.app.console.views.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.operations.columns.events.EventFormatter;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.ReverseDnsCache;
import io.ticketing.app.operations.settings.names.ServerNames;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class EventsViewModelTest {
    private static final int KEPT = 20_000;

    private final EventsViewModel model =
            new EventsViewModel(KEPT, InstantSource.system(), NameTable.EMPTY, Runnable::run, Runnable::run);

    private final EventList list = model.newList(true);

    private List<EventLine> shown() {
        return linesOf(list);
    }

    private static List<EventLine> linesOf(EventList events) {
        events.update(0, false);
        return events.rows().stream().map(EventRow::line).toList();
    }

    private static EventLine happened(ReportedEvent event) {
        return new EventLine.OfEvent(event, "");
    }

    @Test
    void anExplanationThatArrivesAfterItsEventMakesTheRowAForceRelease() {
        ServerNames names = new ServerNames(new ReverseDnsCache(_ -> "", Runnable::run, () -> 0));
        EventsViewModel events = new EventsViewModel(KEPT, InstantSource.system(), names, Runnable::run, Runnable::run);
        List<ReportedEvent> released =
                new EventScript(0).released(MatrixRow.R2, 1, 7, 0, "ledger").take();
        events.accept(new Frame(ConsoleState.EMPTY, false, false, Map.of(), released, 0));
        events.filterProperty().set("force");
        EventList requests = events.newList(false);
        EventList raw = events.newList(true);
        assertThat(linesOf(requests)).isEmpty();
        assertThat(linesOf(raw)).isEmpty();

        JournalEntry entry = JournalEntry.newBuilder()
                .setRelease(ExplainedRelease.entryOf(Key.of("ledger"), 7, "ann", "hung")
                        .setConfirmed(true))
                .build();
        names.follow(Journal.of(new ClockMapping(0, 1), List.of(entry)));

        assertThat(linesOf(requests)).hasSize(1);
        assertThat(linesOf(raw)).hasSize(1);
        assertThat(requests.rows().getFirst().explanation())
                .map(ExplainedRelease::reason)
                .contains("hung");
    }

    @Test
    void newEventsAreAppendedAtTheEnd() {
        script(0, Observed.granted(1, "a", 1), Observed.granted(2, "b", 2));

        assertThat(shown()).hasSize(2);
        assertThat(shown().getLast()).isEqualTo(happened(Observed.granted(2, "b", 2)));
    }

    @Test
    void pausingFreezesTheListAndCountsNewEvents() {
        script(0, Observed.granted(1, "a", 1));
        model.pausedProperty().set(true);
        script(0, Observed.granted(2, "a", 2), Observed.granted(3, "a", 3));

        assertThat(shown()).hasSize(1);
        assertThat(list.heldBackProperty().get()).isEqualTo(2);

        model.pausedProperty().set(false);
        assertThat(shown()).hasSize(3);
        assertThat(list.heldBackProperty().get()).isZero();
    }

    @Test
    void missedEventsAreShownAsAGapOfTheirSize() {
        ReportedEvent next = Observed.granted(30, "a", 1);
        script(17, next);

        assertThat(shown().getFirst()).isEqualTo(new EventLine.Gap(17, next.wallMillis()));
    }

    @Test
    void aSearchListsNoMarkersButTellsOfMissedEventsAndExportsThem() {
        RequestScript script = new RequestScript();
        script.request(1, 7, "stock").isGranted(1);
        script(0, script.takeEvents().getFirst());
        script.after(60_000).request(1, 7, "order").isGranted(2);
        script(3, script.takeEvents().getFirst());
        assertThat(shown()).hasSize(3);
        assertThat(GapNote.text(model.gaps(), true)).isEmpty();

        model.filterProperty().set("STOCK");

        assertThat(shown()).singleElement().isInstanceOf(EventLine.OfEvent.class);
        assertThat(model.gaps().missed())
                .contains(new EventGaps.Period(RequestScript.WALL_MILLIS, RequestScript.WALL_MILLIS + 60_000));
        assertThat(ExportedText.csv(model.captured().sheet()))
                .hasSize(3)
                .last()
                .asString()
                .contains("NOT_SEEN");
    }

    @Test
    void aTimeRangeInsideAGapDoesNotLookCalm() {
        RequestScript script = new RequestScript();
        script.request(1, 7, "k").isGranted(1);
        script(0, script.takeEvents().getFirst());
        script.after(600_000).request(1, 7, "k").isGranted(2);
        script(3, script.takeEvents().getFirst());

        model.form().typed(EventFilterForm.Field.FROM).set("2025-12-01T12:02:00Z");
        model.form().typed(EventFilterForm.Field.UNTIL).set("2025-12-01T12:03:00Z");
        assertThat(shown()).isEmpty();
        assertThat(model.gaps().missed()).isPresent();

        model.form().typed(EventFilterForm.Field.UNTIL).set("");
        assertThat(shown()).first().isInstanceOf(EventLine.Gap.class);

        model.form().typed(EventFilterForm.Field.FROM).set("2025-12-01T12:11:00Z");
        assertThat(GapNote.text(model.gaps(), true)).isEmpty();
    }

    @Test
    void aSearchSaysThatForgottenEventsMayHaveMatched() {
        model.filterProperty().set("a");
        script(
                0,
                LongStream.rangeClosed(1, KEPT)
                        .mapToObj(i -> Observed.granted(i, "a", i))
                        .toArray(ReportedEvent[]::new));
        assertThat(GapNote.text(model.gaps(), true)).isEmpty();

        script(0, Observed.granted(KEPT + 1, "a", KEPT + 1));
        assertThat(model.gaps().unloaded())
                .contains(new EventGaps.Period(0, Observed.granted(1, "a", 1).wallMillis()));
    }

    @Test
    void aForgottenGapCountsAmongTheEarlierEvents() {
        RecentEvents recent = new RecentEvents(1);
        model.filterProperty().set("a");
        recent.add(frame(3));
        assertThat(recent.gaps().hiding(model.filter()).missed()).isPresent();

        recent.add(frame(0, Observed.granted(4, "a", 1)));
        assertThat(recent.gaps().hiding(model.filter()).unloaded())
                .contains(new EventGaps.Period(0, Observed.granted(4, "a", 1).wallMillis()));
    }

    @Test
    void aSearchSaysThatItLacksTheEventsBeforeTheFirstThatWasLoaded() {
        model.filterProperty().set("a");

        script(5, Observed.granted(70_000, "a", 1));

        assertThat(model.gaps().missed()).isEmpty();
        assertThat(model.gaps().unloaded())
                .contains(
                        new EventGaps.Period(0, Observed.granted(70_000, "a", 1).wallMillis()));
    }

    @Test
    void theAdviceToGoBackCoversAllUnloadedEventsAndNoLaterGap() {
        long millis = RequestScript.WALL_MILLIS;
        EventGaps gaps = new EventGaps();
        RequestScript script = new RequestScript();
        script.after(400).request(1, 7, "a").isGranted(1);
        EventLine first = happened(script.takeEvents().getFirst());
        gaps.add(first);
        gaps.removeOldest(first);
        gaps.add(new EventLine.Gap(3, millis + 60_000));
        model.filterProperty().set("a");

        assertThat(GapNote.text(gaps.hiding(model.filter()), true))
                .startsWith("Matches before " + Formats.dateTime(Instant.ofEpochMilli(millis + 1_000))
                        + " may be missing. Click “Go back”")
                .endsWith(" and " + Formats.dateTime(Instant.ofEpochMilli(millis + 60_000)) + " may be incomplete.");
    }

    @Test
    void theMatrixRowFilterShowsOnlyEventsOfThatRow() {
        script(0, Observed.granted(1, "r1", 1));
        model.rowProperty().set(MatrixRow.R1);
        assertThat(shown()).isEmpty();

        model.rowProperty().set(MatrixRow.A1);
        assertThat(shown()).hasSize(1);
        script(0, Observed.granted(2, "b", 2));
        assertThat(shown()).hasSize(2);
    }

    @Test
    void theNumbersOfKeptAndShownEventsAreBounded() {
        script(
                0,
                LongStream.rangeClosed(1, 50_000)
                        .mapToObj(i -> Observed.granted(i, "a", i))
                        .toArray(ReportedEvent[]::new));

        assertThat(shown()).hasSizeLessThanOrEqualTo(EventList.SHOWN);
        assertThat(shown().getLast()).isEqualTo(happened(Observed.granted(50_000, "a", 50_000)));
        assertThat(ExportedText.csv(model.captured().sheet())).hasSize(1 + KEPT);
    }

    @Test
    void eventsThatArriveDuringASearchAreNotLost() {
        Queue<Runnable> work = new ArrayDeque<>();
        EventsViewModel slow =
                new EventsViewModel(KEPT, InstantSource.system(), NameTable.EMPTY, work::add, Runnable::run);
        EventList found = slow.newList(true);
        slow.accept(frame(0, Observed.granted(1, "a", 1), Observed.granted(2, "b", 2)));
        slow.form().typed(EventFilterForm.Field.KEY).set("a");
        found.update(0, false);
        slow.accept(frame(0, Observed.granted(3, "a", 3), Observed.granted(4, "b", 4)));
        slow.form().typed(EventFilterForm.Field.KEY).set("b");
        found.update(0, false);
        slow.accept(frame(0, Observed.granted(5, "b", 5)));
        work.forEach(Runnable::run);

        assertThat(linesOf(found))
                .containsExactly(
                        happened(Observed.granted(2, "b", 2)),
                        happened(Observed.granted(4, "b", 4)),
                        happened(Observed.granted(5, "b", 5)));
    }

    @Test
    void theLastEventsOfAKeyAreNewestFirstAndStayUpToDate() {
        script(0, Observed.granted(1, "a", 1), Observed.granted(2, "b", 2), Observed.granted(3, "a", 3));
        assertThat(model.lastOf(Key.of("a")))
                .extracting(line -> ((EventLine.OfEvent) line).event().sequence())
                .containsExactly(3L, 1L);

        script(0, Observed.granted(4, "b", 4), Observed.granted(5, "a", 5));
        assertThat(model.lastOf(Key.of("a")))
                .extracting(line -> ((EventLine.OfEvent) line).event().sequence())
                .containsExactly(5L, 3L, 1L);
        assertThat(model.lastOf(Key.of("b")))
                .extracting(line -> ((EventLine.OfEvent) line).event().sequence())
                .containsExactly(4L, 2L);
    }

    @Test
    void anotherServerHasAHistoryOfItsOwn() {
        script(0, Observed.granted(1, "a", 1));
        model.accept(new Frame(ConsoleState.EMPTY, false, true, Map.of(), List.of(), 0));

        assertThat(shown()).isEmpty();
        assertThat(model.lastOf(Key.of("a"))).isEmpty();
    }

    @Test
    void aLeaderChangeNamesTheNewLeader() {
        script(0, Observed.granted(1, "a", 1));
        ReportedEvent before = Observed.granted(2, "a", 2);
        ReportedEvent after = Observed.granted(1, "a", 3);
        model.accept(new Frame(
                ConsoleState.EMPTY,
                false,
                false,
                List.of(),
                Map.of(),
                List.of(before, after),
                0,
                Optional.of(new Frame.NewSource("n2", 1)),
                List.of(),
                List.of()));

        assertThat(shown())
                .endsWith(
                        happened(before),
                        new EventLine.Source("n2", after.wallMillis()),
                        new EventLine.OfEvent(after, "n2"));
    }

    private void script(long missed, ReportedEvent... events) {
        model.accept(frame(missed, events));
    }

    private static Frame frame(long missed, ReportedEvent... events) {
        return new Frame(ConsoleState.EMPTY, false, false, Map.of(), List.of(events), missed);
    }

    @Test
    void aForceReleaseOfThisConsoleIsShownAsOneAndAnotherHostsReleaseIsNot() {
        Store store = Store.onCallingThread(() -> 0);
        store.dispatch(new Action.RequestStarted(
                RequestEntry.release(1, RequestEntry.Kind.FORCE_RELEASE, Key.of("b"), 2, "", 0)));
        EventScript script = new EventScript(0)
                .granted(1, 1, "a")
                .granted(2, 2, "b")
                .granted(3, 3, "c")
                .released(MatrixRow.R2, 1, 1, 5, "a");
        script.from("10.9.9.9:1")
                .released(MatrixRow.R2, 2, 2, 5, "b")
                .from("10.9.9.9:1")
                .released(MatrixRow.R2, 3, 3, 5, "c");
        model.accept(new Frame(store.state(), false, false, Map.of(), script.take(), 0));
        EventList requests = model.newList(false);
        requests.update(0, false);

        assertThat(requests.rows())
                .extracting(EventRow::outcome)
                .endsWith(Outcome.RELEASED, Outcome.FORCED, Outcome.RELEASED_ELSEWHERE);

        model.form().outcomeProperty().set(EventChoice.FORCED);
        assertThat(linesOf(requests))
                .isEqualTo(shown())
                .singleElement()
                .satisfies(line -> assertThat(new EventFormatter().line(line, NameTable.EMPTY))
                        .contains("released by force from this console"));

        model.form().clear();
        model.filterProperty().set("force");
        assertThat(linesOf(requests)).hasSize(1);
    }
}
