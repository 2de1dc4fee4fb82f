package io.ticketing.app.console.views.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.views.events.RequestScript.Request;
import io.ticketing.app.operations.output.export.ExportedText;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ConsoleState;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class EventListTest {
    private final RequestScript script = new RequestScript();
    private int searches;
    private EventsViewModel model = modelKeeping(EventsViewModel.KEPT);
    private EventList list = model.newList(false);
    private long token;

    private EventsViewModel modelKeeping(int limit) {
        return new EventsViewModel(
                limit,
                InstantSource.system(),
                NameTable.EMPTY,
                search -> {
                    searches++;
                    search.run();
                },
                Runnable::run);
    }

    private void store() {
        model.accept(new Frame(ConsoleState.EMPTY, false, false, Map.of(), script.takeEvents(), 0));
    }

    private List<String> shown(boolean isInUse) {
        store();
        list.update(script.nowNanos(), isInUse);
        return RequestScript.described(list.rows());
    }

    private List<String> shown() {
        return shown(false);
    }

    private void grant(int requests) {
        for (int count = 0; count < requests; count++) {
            script.request(2, ++token, "other").arrives().isGranted(token);
        }
    }

    @Test
    void aHiddenListDoesNothingAndLeavesALongBacklogToTheWorker() {
        shown();
        searches = 0;
        grant(EventList.MAX_STEP);
        store();
        model.filterProperty().set("other");
        model.filterProperty().set("");
        assertThat(list.rows()).isEmpty();
        assertThat(searches).isZero();

        assertThat(shown()).hasSize(EventList.SHOWN).endsWith("GRANTED [39999, 40000]");
        assertThat(searches).isOne();
    }

    @Test
    void tenThousandEventsASecondNeedNoSearchAndKeepTheListBounded() {
        shown();
        searches = 0;
        for (int tick = 0; tick < 120; tick++) {
            grant(500);
            script.after(100);
            assertThat(shown()).hasSizeLessThanOrEqualTo(EventList.SHOWN * 5 / 4);
        }

        assertThat(shown()).endsWith("GRANTED [119999, 120000]");
        assertThat(searches).isZero();
    }

    @Test
    void aRowEntersAndLeavesAFilteredListWhenItGetsItsOutcome() {
        Request early = script.request(1, 7, "k").arrives().queues();
        Request late = script.request(1, 8, "k").waitingUpTo(1).arrives().queues();
        model.filterProperty().set("waiting");
        assertThat(shown()).hasSize(2);
        script.after(1_000);
        late.timesOut();
        assertThat(shown()).containsExactly("WAITING [1, 2]");

        model.filterProperty().set("timed out");
        assertThat(shown()).containsExactly("TIMED_OUT [3, 4, 5]");
        script.after(9_000);
        early.timesOut();
        assertThat(shown()).containsExactly("TIMED_OUT [1, 2, 6]", "TIMED_OUT [3, 4, 5]");
    }

    @Test
    void aPausedListCountsNewRequestsAndStillShowsTheOutcomesOfItsOwn() {
        Request waiter = script.request(1, 7, "k").arrives().queues();
        shown();
        model.pausedProperty().set(true);
        grant(3);
        waiter.isHanded(9);

        assertThat(shown()).containsExactly("GRANTED [1, 2, 9]");
        assertThat(list.heldBackProperty().get()).isEqualTo(3);

        model.pausedProperty().set(false);
        assertThat(shown()).hasSize(4);
        assertThat(list.heldBackProperty().get()).isZero();
    }

    @Test
    void aListThatIsOpenedDuringAPauseEndsWhereThePauseBegan() {
        grant(1);
        store();
        model.pausedProperty().set(true);
        grant(2);

        assertThat(shown()).containsExactly("GRANTED [1, 2]");
        assertThat(list.heldBackProperty().get()).isEqualTo(2);
    }

    @Test
    void noRowMovesWhileTheUserWorksWithTheList() {
        grant(1);
        shown();
        for (int tick = 0; tick < 10; tick++) {
            grant(1_000);
            assertThat(shown(true)).startsWith("GRANTED [1, 2]").hasSizeLessThanOrEqualTo(EventList.MAX_WHILE_IN_USE);
        }
        assertThat(list.rows().size() + list.heldBackProperty().get()).isEqualTo(10_001);

        assertThat(shown()).hasSize(EventList.SHOWN).endsWith("GRANTED [20001, 20002]");
    }

    @Test
    void aPausedWaitBecomesUnknownIfItsOutcomeMayHaveLeftTheMemoryUnread() {
        model = modelKeeping(10);
        list = model.newList(false);
        Request waiter = script.request(1, 7, "k").arrives().queues();
        shown();
        model.pausedProperty().set(true);
        waiter.isHanded(9);
        grant(20);

        assertThat(shown()).containsExactly("UNKNOWN [1, 2]");
    }

    @Test
    void theExportHasTheRawEventsOfTheRequests() {
        grant(2);

        assertThat(shown()).hasSize(2);
        assertThat(ExportedText.csv(model.captured().sheet())).hasSize(1 + 4);
    }
}
