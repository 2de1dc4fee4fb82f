package io.ticketing.app.console.fx;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.views.events.EventsViewModel;
import io.ticketing.app.console.views.events.KeptEvents;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.HistoryEvents;
import io.ticketing.app.operations.state.Observations;
import io.ticketing.app.operations.state.Outage;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestartInEventsTest {
    private static final Target SERVER = Target.at(new HostPort("db7", 5225));

    private long nowNanos;
    private final Store store = Store.onCallingThread(() -> nowNanos++);
    private final FrameCollector collector = new FrameCollector(100);
    private final EventsViewModel events = new EventsViewModel(
            EventsViewModel.KEPT, InstantSource.system(), NameTable.EMPTY, Runnable::run, Runnable::run);

    RestartInEventsTest() {
        var _ = store.listen(collector::add);
        store.dispatch(new Action.TargetChosen(SERVER, false));
    }

    @Test
    void eventsFromBeforeARestartAreKeptAlthoughSequenceNumbersRepeat() {
        start("first");
        dispatch(Observations.eventsSignal(Observed.granted(1, "a", 1)));
        events.accept(collector.take());
        assertThat(events.lastOf(Key.of("a"))).hasSize(1);
        dispatch(Observations.eventsSignal(Observed.granted(2, "b", 2)));
        dispatch(new Signal.Lost(SERVER.observer(), Problem.verbatim("Closed."), 0));
        start("second");
        dispatch(Observations.eventsSignal(Observed.granted(1, "a", 1)));
        events.accept(collector.take());

        assertThat(names(KeptEvents.of(events)))
                .containsExactly("1", "2", "CONNECTION_LOST", "CONNECTION_BACK", "RESTART", "1");
        assertThat(names(events.lastOf(Key.of("a")))).containsExactly("1", "RESTART", "1");
    }

    @Test
    void aRestartInTheHistoryHasItsOwnLineAndIsNotALeaderChange() {
        start("second");
        dispatch(Observations.eventsSignal(Observed.granted(1, "a", 1), Observed.granted(2, "a", 2)));
        events.accept(collector.take());
        Outage restart = new Outage(AppProblem.of("outage.restart"), 5);
        HistoryEvents history = new HistoryEvents(
                List.of(
                        new HistoryEvents.Batch("db7:5225", List.of(Observed.granted(40, "a", 40))),
                        new HistoryEvents.Batch("db7:5225", List.of(Observed.granted(1, "a", 1)), List.of(restart))),
                Map.of("first", 40L, "second", 1L));
        store.dispatch(new Action.HistoryRead(() -> true, history, Store.onCallingThread(() -> 0)));
        events.accept(collector.take());

        assertThat(names(KeptEvents.of(events))).containsExactly("40", "RESTART", "1", "2");
    }

    private static List<String> names(List<EventLine> lines) {
        return lines.stream()
                .map(line -> switch (line) {
                    case EventLine.OfEvent event -> Long.toString(event.event().sequence());
                    case EventLine.OfOutage(Outage outage) -> outage.kind().name();
                    case EventLine.Gap _, EventLine.Source _ -> line.toString();
                })
                .toList();
    }

    private void start(String serverId) {
        dispatch(new Signal.Connected(
                SERVER.observer(), Welcome.newBuilder().setServerId(serverId).build()));
    }

    private void dispatch(Signal signal) {
        store.dispatch(new Action.Observed(SERVER, signal));
    }
}
