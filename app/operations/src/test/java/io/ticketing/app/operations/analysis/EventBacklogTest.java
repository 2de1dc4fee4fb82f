package io.ticketing.app.operations.analysis;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static io.ticketing.app.operations.testing.Observed.held;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.ticketing.app.operations.state.Changes;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.testing.EventScript;
import io.ticketing.protocol.Key;
import java.util.List;
import org.junit.jupiter.api.Test;

class EventBacklogTest {
    private final EventBacklog backlog = new EventBacklog(10);
    private final EventScript script = new EventScript(SECOND);

    @Test
    void stepsAreTakenTogetherWithEachKeyOnce() throws InterruptedException {
        backlog.add(ConsoleState.EMPTY, TestChanges.delta(held("a", 1, 0)), 0);
        backlog.add(ConsoleState.EMPTY, TestChanges.delta(held("a", 2, 0), held("b", 3, 0)), 0);
        backlog.add(ConsoleState.EMPTY, TestChanges.gone("b"), 0);
        backlog.add(
                ConsoleState.EMPTY, TestChanges.events(script.granted(1, 5, "a").take()), 0);
        assertThat(take()).singleElement().satisfies(changes -> {
            assertThat(changes.keys()).containsExactly(held("a", 2, 0));
            assertThat(changes.gone()).containsExactly(Key.of("b"));
            assertThat(changes.events()).hasSize(1);
        });
    }

    @Test
    void onOverflowEventsAreCountedAsMissedAndKeysAreKept() throws InterruptedException {
        backlog.add(ConsoleState.EMPTY, TestChanges.delta(held("a", 1, 0)), 0);
        for (int i = 0; i < 11; i++) {
            backlog.add(
                    ConsoleState.EMPTY,
                    TestChanges.events(script.granted(1, 5, "a").take()),
                    0);
        }
        backlog.add(
                ConsoleState.EMPTY, TestChanges.events(script.granted(1, 5, "a").take()), 0);
        List<Changes> taken = take();
        assertThat(taken).singleElement().satisfies(changes -> {
            assertThat(changes.keys()).hasSize(1);
            assertThat(changes.missedEvents()).isEqualTo(11);
            assertThat(changes.events()).hasSize(1);
        });
    }

    @Test
    void missedEventsKeepTheirPositionInTheOrder() throws InterruptedException {
        backlog.add(
                ConsoleState.EMPTY, TestChanges.events(script.granted(1, 5, "a").take()), 0);
        backlog.add(
                ConsoleState.EMPTY,
                TestChanges.events(3, script.granted(1, 6, "a").take()),
                0);
        assertThat(take()).extracting(Changes::missedEvents).containsExactly(0L, 3L);
    }

    @Test
    void aNewServerDiscardsTheBacklogAndIsAStepOfItsOwn() throws InterruptedException {
        backlog.add(
                ConsoleState.EMPTY, TestChanges.events(script.granted(1, 5, "a").take()), 0);
        backlog.add(ConsoleState.EMPTY, TestChanges.newServer(), 0);
        backlog.add(
                ConsoleState.EMPTY, TestChanges.events(script.granted(1, 1, "a").take()), 0);
        assertThat(take())
                .extracting(Changes::newServer, changes -> changes.events().size())
                .containsExactly(tuple(true, 0), tuple(false, 1));
    }

    @Test
    void updatesAreNotMergedAcrossARestart() throws InterruptedException {
        backlog.add(
                ConsoleState.EMPTY, TestChanges.events(script.granted(1, 5, "a").take()), 0);
        backlog.add(ConsoleState.EMPTY, new Changes(false, true, List.of(), List.of(), List.of(), 0, ""), 0);
        backlog.add(
                ConsoleState.EMPTY, TestChanges.events(script.granted(1, 1, "a").take()), 0);

        assertThat(take()).extracting(changes -> changes.events().size()).containsExactly(1, 1);
    }

    private List<Changes> take() throws InterruptedException {
        return backlog.take(0).stream().map(BacklogPart::changes).toList();
    }
}
