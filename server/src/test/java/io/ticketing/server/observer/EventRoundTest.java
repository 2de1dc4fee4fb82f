package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.loop.ConnectionDirectory;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EventRoundTest {
    private final EventRing ring = new EventRing(4_096, new ConnectionDirectory(_ -> false));

    /** Overfills the ring buffer, so that it contains the events 905 to 5,000. */
    @BeforeEach
    void overrun() {
        IntStream.range(0, 5_000).forEach(i -> ring.onEffect(new Effect.Expired(HubFixture.keySet("k"), i, i, 0), 0));
    }

    private EventRound round(int subscribers, long newestBefore) {
        return new EventRound(ring, new EventTranslator(new ConnectionNames()), subscribers, newestBefore);
    }

    private static EventSelection prefix(String text) {
        return new EventSelection(Set.of(), Set.of(), ByteString.copyFromUtf8(text));
    }

    @Test
    void subscribersShareBytesOnlyIfTheySelectTheSame() {
        EventRound round = round(3, 0);
        EventRound.Slice slice = round.sliceFrom(1, prefix("k"));

        assertThat(List.of(slice.first(), slice.next())).containsExactly(905L, 1_905L);
        assertThat(round.sliceFrom(7, prefix("k"))).isSameAs(slice);
        assertThat(round.sliceFrom(7, prefix("other")).encoded()).isEmpty();
    }

    @Test
    void theBatchBudgetIsSharedAndCutOnlyForSubscribersThatCannotCatchUp() {
        assertThat(round(1, 0).batchesFrom(904)).isEqualTo(16);
        assertThat(round(10, 0).batchesFrom(905)).isEqualTo(2);
        assertThat(round(10, 3_000).batchesFrom(904)).isEqualTo(2);
        assertThat(round(10, 2_999).batchesFrom(904)).isOne();
    }
}
