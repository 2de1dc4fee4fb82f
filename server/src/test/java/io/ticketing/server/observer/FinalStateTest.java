package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.Role;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.observer.proto.Subscribe;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests what observers receive from a single server that is stopping. */
final class FinalStateTest {
    @AutoClose
    private final HubFixture fixture = new HubFixture();

    private final Observer observer = fixture.observer();
    private boolean sent;

    @BeforeEach
    void followKeysAndFigures() {
        observer.subscribe(Subscribe.newBuilder()
                .setState(StateFilter.newBuilder())
                .setDeltasEveryMillis(60_000)
                .setFiguresEveryMillis(60_000));
        fixture.tick();
    }

    @Test
    void changesInSeveralBatchesAllPrecedeTheFinalConfirmation() {
        int count = 2 * StateFeed.SLICE_KEYS + 1;
        for (int i = 0; i < count; i++) {
            fixture.hold(1, 60, "key-" + i);
        }
        stop();
        assertFinalWith(count);
    }

    @Test
    void aReadingFromBeforeTheStopIsNotCalledFinal() {
        fixture.holdAnswers();
        fixture.tick();
        fixture.hold(1, 60, "late");
        stop();
        fixture.letAnswersArrive();
        assertThat(sent).isFalse();
        fixture.tick();
        assertFinalWith(1);
    }

    @Test
    void aLaggingObserverGetsTheConfirmationOnlyAfterCatchingUp() {
        observer.reads(false);
        fixture.hold(1, 60, "late");
        stop();
        assertThat(sent).isFalse();
        observer.reads(true);
        fixture.tick();
        assertFinalWith(1);
    }

    @Test
    void anObserverWithoutKeysIsNotWaitedFor() {
        observer.subscribe(Subscribe.newBuilder().setFiguresEveryMillis(100));
        observer.reads(false);
        stop();
        assertThat(sent).isTrue();
    }

    private void stop() {
        fixture.loop.execute(fixture.loop::stop);
        fixture.hub.sendFinalState(() -> sent = true);
        fixture.time.runTasks();
    }

    private void assertFinalWith(int grants) {
        List<ObserverReply> newestFirst = observer.read().reversed();
        assertThat(sent).isTrue();
        assertThat(observer.keys).hasSize(grants);
        assertThat(newestFirst.get(0).getFigures().getRole()).isEqualTo(Role.ROLE_STOPPED);
        assertThat(newestFirst.get(0).getFigures().getHighestToken()).isEqualTo(grants);
        assertThat(newestFirst.get(1).hasDelta()).isTrue();
        assertThat(newestFirst.get(1).getDelta().getChangedList()).isEmpty();
    }
}
