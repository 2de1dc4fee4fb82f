package io.ticketing.app.operations.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalEntry.KindCase;
import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.observer.proto.WatchEntry;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a reader merges entries. */
class JournalTest {
    private static JournalEntry watch(String id, long writtenMillis) {
        return JournalEntry.newBuilder()
                .setId(id)
                .setWrittenMillis(writtenMillis)
                .setWatch(WatchEntry.getDefaultInstance())
                .build();
    }

    private static JournalEntry release(String reason, boolean isConfirmed, long writtenMillis) {
        return watch("a", writtenMillis).toBuilder()
                .setRelease(ReleaseEntry.newBuilder().setReason(reason).setConfirmed(isConfirmed))
                .build();
    }

    @Test
    void theNewestVersionStaysInAnyOrder() {
        assertThat(Journal.NONE.with(List.of(watch("a", 2), watch("a", 1))).all())
                .containsExactly(watch("a", 2));
        assertThat(Journal.NONE.with(List.of(watch("a", 1), watch("a", 2))).all())
                .containsExactly(watch("a", 2));
    }

    @Test
    void aReleaseCanOnlyBecomeConfirmed() {
        Journal journal = Journal.NONE
                .with(List.of(release("first", false, 2), release("second", false, 3)))
                .with(List.of(release("seen", true, 1), release("rewritten", true, 4)));

        assertThat(journal.all()).containsExactly(release("seen", true, 1));
    }

    @Test
    void whatHasNoNewsStaysTheSameObject() {
        Journal journal = Journal.NONE.with(List.of(watch("a", 2)));
        JournalEntry ofUnknownKind = JournalEntry.newBuilder().setId("b").build();

        assertThat(journal.with(List.of(watch("a", 1), watch("a", 2), ofUnknownKind)))
                .isSameAs(journal);
        assertThat(journal.with(List.of(release("why", true, 3))).of(KindCase.WATCH))
                .isSameAs(journal.of(KindCase.WATCH));
    }

    @Test
    void anEntryWithAWrongDateCostsNoOther() {
        Journal journal = Journal.NONE.with(List.of(watch("right", 1)));

        assertThat(journal.with(List.of(watch("ahead", Long.MAX_VALUE))).of(KindCase.WATCH))
                .containsOnlyKeys("right", "ahead");
    }

    @Test
    void afterACorrectedClockALaterVersionAlsoPassesOneThatItsWriterHasMissed() {
        JournalEntry ahead = watch("a", 1_000_000);
        JournalEntry known = JournalRules.after(ahead, ahead.toBuilder(), 1_000);
        JournalEntry missed = JournalRules.after(known, known.toBuilder(), 2_000);
        JournalEntry last = JournalRules.after(known, known.toBuilder(), 3_000);

        assertThat(Journal.NONE.with(List.of(ahead, known, missed, last)).all()).containsExactly(last);
    }
}
