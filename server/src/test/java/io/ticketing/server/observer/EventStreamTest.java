package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.EventFilter;
import io.ticketing.observer.proto.EventKind;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverReply.KindCase;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.ReadJournal;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.observer.proto.Subscribe;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EventStreamTest {
    private static final int RING = 64;

    @AutoClose
    private final HubFixture fixture = new HubFixture(RING, ObserverToken.NONE);

    private final Observer observer = fixture.observer();

    @Test
    void aWaitThatEndsInAGrantIsReportedFromRequestToGrant() {
        subscribe(0);
        long token = fixture.hold(7, 30, "a");
        fixture.acquire(2, 8, 20, 10, "a");
        fixture.time.advanceSeconds(3);
        fixture.release(token, "a");
        read();

        assertThat(observer.events)
                .extracting(Event::getKind)
                .containsExactly(
                        EventKind.EVENT_KIND_ACQUIRE_REQUESTED,
                        EventKind.EVENT_KIND_GRANTED,
                        EventKind.EVENT_KIND_ACQUIRE_REQUESTED,
                        EventKind.EVENT_KIND_QUEUED,
                        EventKind.EVENT_KIND_RELEASE_REQUESTED,
                        EventKind.EVENT_KIND_RELEASED,
                        EventKind.EVENT_KIND_GRANTED);
        assertThat(observer.events.getLast()).satisfies(grant -> {
            assertThat(grant.getRow()).isEqualTo(Row.ROW_A4);
            assertThat(grant.getCause()).isEqualTo(Row.ROW_R1);
            assertThat(grant.getPreviousToken()).isEqualTo(token);
            assertThat(grant.getWaitedMillis()).isEqualTo(3_000);
            assertThat(grant.getAddress()).isEqualTo("10.0.0.2:4002");
            assertThat(grant.getWire()).isEqualTo("0.3");
        });
    }

    @Test
    void aWaitThatWire04ShortenedIsReportedAsRequested() {
        fixture.hold(7, 30, "a");
        subscribe(0);
        fixture.acquire(2, 8, 0.75, 10, "a");

        read();

        assertThat(observer.events).extracting(Event::getWaitSeconds).containsExactly(1, 1);
    }

    @Test
    void theFirstBatchReportsTheStartSequenceEvenWithoutEvents() {
        fixture.hold(7, 30, "a");
        subscribe(0);

        assertThat(observer.events).isEmpty();
        assertThat(observer.nextSequence).isEqualTo(3);
    }

    @Test
    void theOldestEventsAreThoseThatTheRingStillHas() {
        produceEvents(100);
        subscribe(1);

        assertThat(observer.events).hasSize(RING);
        assertThat(observer.events.getFirst().getSequence()).isEqualTo(200 - RING + 1);
        assertThat(observer.missed).isZero();
    }

    @Test
    void theOldestEventsFollowTheFirstTable() {
        subscribeToALargeTableAndTheOldestEvents();
        read();
        read();

        assertThat(observer.replies.getLast().hasEvents()).isTrue();
        assertThat(observer.replies).filteredOn(ObserverReply::hasEvents).hasSize(1);
        assertThat(observer.snapshots).isOne();
        assertThat(observer.events).hasSize(RING);
        assertThat(observer.missed).isZero();
    }

    @Test
    void eventsThatComeFastDoNotWaitForTheTable() {
        subscribeToALargeTableAndTheOldestEvents();
        produceEvents(RING / 4);
        read();

        assertThat(observer.replies)
                .extracting(ObserverReply::getKindCase)
                .containsSubsequence(KindCase.EVENTS, KindCase.SNAPSHOT);
        assertThat(observer.missed).isZero();
    }

    @Test
    void theOldestEventsWaitForTheJournalsRecentEntries() {
        produceEvents(2);
        observer.send(ObserverRequest.newBuilder()
                .setReadJournal(ReadJournal.getDefaultInstance())
                .build());
        subscribe(1);
        assertThat(observer.events).isEmpty();

        fixture.runJournalThread();
        read();

        assertThat(observer.replies).anyMatch(ObserverReply::hasJournal);
        assertThat(observer.events).isNotEmpty();
    }

    private void subscribeToALargeTableAndTheOldestEvents() {
        for (int i = 0; i < 2 * StateFeed.SLICE_KEYS; i++) {
            fixture.hold(7, 30, "held/" + i + "/key");
        }
        observer.subscribe(Subscribe.newBuilder()
                .setState(StateFilter.newBuilder())
                .setEvents(EventFilter.newBuilder().setFromSequence(1)));
    }

    @Test
    void anObserverThatComesBackGoesOnWhereItWasAndLearnsWhatItMissedExactly() {
        produceEvents(10);
        subscribe(1);
        long next = observer.nextSequence;
        var _ = observer.channel.close();
        produceEvents(50);

        Observer back = fixture.observer();
        back.subscribeToEvents(EventFilter.newBuilder().setFromSequence(next));
        fixture.tick();
        back.read();

        assertThat(back.missed).isEqualTo(100 - RING);
        assertThat(back.events).hasSize(RING);
        assertSequencesFrom(21 + back.missed, back.events);
    }

    @Test
    void aSlowReaderMissesExactlyWhatTheRingLost() {
        subscribe(0);
        observer.reads(false);
        produceEvents(100);
        fixture.tick();
        observer.reads(true);
        read();
        produceEvents(3);
        read();

        assertThat(observer.missed).isEqualTo(200 - RING);
        assertThat(observer.events).hasSize(RING + 6);
        assertSequencesFrom(observer.missed + 1, observer.events);
    }

    @Test
    void aFutureSequenceNumberMeansFromNowOn() {
        subscribe(1_000_000);
        produceEvents(1);
        read();
        assertThat(observer.events).hasSize(2);

        subscribe(-1);
        produceEvents(1);
        read();
        assertThat(observer.events).hasSize(4);
        assertThat(observer.missed).isZero();
    }

    @Test
    void filtersByPrefixKeyAndRow() {
        fixture.hold(1, 30, "job/1");
        fixture.hold(2, 30, "job/2");
        fixture.hold(3, 30, "other");

        assertThat(seen(EventFilter.newBuilder().setKeyPrefix(ByteString.copyFromUtf8("job/"))))
                .isEqualTo(4);
        assertThat(seen(EventFilter.newBuilder().addKeys(ByteString.copyFromUtf8("job/2"))))
                .isEqualTo(2);
        assertThat(seen(EventFilter.newBuilder().addRows(Row.ROW_A1))).isEqualTo(3);
        assertThat(seen(EventFilter.newBuilder().addRows(Row.ROW_A5))).isZero();
    }

    private int seen(EventFilter.Builder filter) {
        observer.events.clear();
        observer.subscribeToEvents(filter.setFromSequence(1));
        read();
        return observer.events.size();
    }

    private static void assertSequencesFrom(long first, List<Event> events) {
        assertThat(events)
                .extracting(Event::getSequence)
                .containsExactlyElementsOf(
                        LongStream.range(first, first + events.size()).boxed().toList());
    }

    private void subscribe(long fromSequence) {
        observer.subscribeToEvents(EventFilter.newBuilder().setFromSequence(fromSequence));
        read();
    }

    /** Sends this many requests that are refused. Each request produces two events. */
    private void produceEvents(int requests) {
        for (int i = 0; i < requests; i++) {
            fixture.release(999, "nobody-has-it");
        }
    }

    private void read() {
        fixture.tick();
        fixture.tick();
        observer.read();
    }
}
