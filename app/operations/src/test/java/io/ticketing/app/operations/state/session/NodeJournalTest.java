package io.ticketing.app.operations.state.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.JournalSession;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalPart;
import io.ticketing.observer.proto.MinuteEntry;
import io.ticketing.observer.proto.Welcome;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodeJournalTest {
    @Test
    void aConnectionThatLastsForMonthsRemembersOnlyWhatTheNodeKeeps() {
        NodeJournal node = new NodeJournal(JournalSession.NONE, Welcome.getDefaultInstance());

        for (int day = 1; day <= 100; day++) {
            long nowMillis = TimeUnit.DAYS.toMillis(day);
            JournalEntry.Builder minute = JournalEntry.newBuilder()
                    .setId("day " + day)
                    .setWrittenMillis(nowMillis)
                    .setMinute(MinuteEntry.getDefaultInstance());
            node.read(
                    JournalPart.newBuilder()
                            .setClock(Clock.newBuilder().setWallMillis(nowMillis))
                            .addEntries(minute)
                            .build(),
                    0);
        }

        assertThat(node.entries()).hasSize(31);
    }
}
