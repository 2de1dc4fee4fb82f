package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.ReadHistory;
import io.ticketing.observer.proto.RefusalReason;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.ProblemDecoder;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.recording.Block;
import io.ticketing.recording.RecordingFormat;
import io.ticketing.recording.RecordingHeader;
import io.ticketing.recording.SignalEntry;
import io.ticketing.server.history.HistoryLimits;
import io.ticketing.server.history.HistoryStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HistorySamplerTest {
    private static final HistoryLimits LIMITS =
            new HistoryLimits(1 << 20, Optional.empty(), 1 << 20, Duration.ofHours(1), 100, Optional.empty());
    private static final ObserverRequest READ = ObserverRequest.newBuilder()
            .setReadHistory(
                    ReadHistory.newBuilder().setReachMillis(-1).setMaxBytes(-1).setNewestFormat(2))
            .build();

    private final HubFixture fixture = new HubFixture(256, ObserverToken.NONE);

    @AfterEach
    void close() {
        fixture.close();
    }

    private void keep(Executor thread) {
        fixture.hub.keepHistory(
                new HistoryStore(LIMITS),
                thread,
                new Signal.Connected(new HostPort("db7", 5325), Welcome.getDefaultInstance()),
                LIMITS);
        fixture.pass(1);
    }

    /** Returns the recorded messages of this type in the newest history segment. */
    private <S> List<S> kept(Class<S> kind) throws IOException {
        return kept(READ).stream()
                .map(SignalEntry::signal)
                .filter(kind::isInstance)
                .map(kind::cast)
                .toList();
    }

    private List<SignalEntry> kept(ObserverRequest request) throws IOException {
        Observer observer = fixture.observer();
        observer.send(request);
        TreeMap<Long, ByteString> segments = new TreeMap<>();
        observer.read().stream()
                .map(ObserverReply::getHistory)
                .filter(part -> !part.getData().isEmpty())
                .forEach(part -> segments.merge(part.getStartNanos(), part.getData(), ByteString::concat));
        assertThat(segments.lastEntry()
                        .getValue()
                        .substring(Long.BYTES)
                        .asReadOnlyByteBuffer()
                        .getInt())
                .isEqualTo(RecordingFormat.CURRENT.version());
        ByteBuffer bytes =
                segments.lastEntry().getValue().substring(RecordingHeader.BYTES).asReadOnlyByteBuffer();
        List<SignalEntry> entries = new ArrayList<>();
        while (bytes.hasRemaining()) {
            byte[] body = new byte[bytes.getInt(bytes.position() + Long.BYTES)];
            bytes.position(bytes.position() + Block.HEAD_BYTES).get(body);
            entries.addAll(RecordingFormat.CURRENT
                    .decode(body, 0, ProblemDecoder.VERBATIM)
                    .entries());
        }
        return entries;
    }

    private static ObserverRequest readUpToFormat(int newest) {
        return READ.toBuilder()
                .setReadHistory(READ.getReadHistory().toBuilder().setNewestFormat(newest))
                .build();
    }

    private void hold(int keys) {
        IntStream.range(0, keys).forEach(i -> fixture.hold(i, 60, "k" + i));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void anObserverThatReadsOnlyFormat1IsRefusedWithBothVersions(int newestFormat) {
        keep(Runnable::run);
        Observer observer = fixture.observer();

        observer.send(readUpToFormat(newestFormat));

        assertThat(observer.read()).last().satisfies(reply -> {
            assertThat(reply.getRefused().getReason()).isEqualTo(RefusalReason.REFUSAL_REASON_VERSION);
            assertThat(reply.getRefused().getText())
                    .contains("version 7.8.9", "format 2", "format 1", "version 0.1.0", "Upgrade the observer");
        });
    }

    @Test
    void anObserverThatReadsLaterFormatsGetsTheHistoryAsItIsStored() throws IOException {
        keep(Runnable::run);

        assertThat(kept(readUpToFormat(7))).isNotEmpty();
    }

    @Test
    void aBurstIsKeptWholeAtTheRate() throws IOException {
        keep(Runnable::run);
        hold(100);
        fixture.pass(3);

        assertThat(kept(Signal.Events.class))
                .extracting(batch -> batch.events().size())
                .containsExactly(50, 50, 50, 50);
    }

    @Test
    void whatOverrunsTheRingIsCountedAndTheKeysAreStillRight() throws IOException {
        keep(Runnable::run);
        hold(1_000);
        fixture.pass(1);

        assertThat(kept(Signal.Events.class))
                .singleElement()
                .satisfies(batch -> assertThat(batch.missed())
                        .isPositive()
                        .isEqualTo(2_000 - batch.events().size()));
        assertThat(kept(Signal.Delta.class)).flatMap(Signal.Delta::changed).hasSize(1_000);
    }

    @Test
    void afterASampleWasLostToAFullHeapTheNextHasAllKeys() throws IOException {
        AtomicBoolean isFull = new AtomicBoolean();
        keep(task -> {
            if (isFull.getAndSet(false)) {
                throw new OutOfMemoryError("made up");
            }
            task.run();
        });
        isFull.set(true);
        hold(3);
        fixture.pass(2);

        assertThat(kept(Signal.Snapshot.class).getLast().keys()).hasSize(3);
    }

    @Test
    void afterAnInternalErrorTheHistoryRestsAndBeginsAgainWhileObserversStay() throws IOException {
        AtomicBoolean isBroken = new AtomicBoolean();
        keep(task -> {
            if (isBroken.getAndSet(false)) {
                throw new IllegalStateException("made up");
            }
            task.run();
        });
        Observer observer = fixture.observer();
        isBroken.set(true);
        hold(3);
        fixture.pass(4);
        assertThat(kept(Signal.Snapshot.class).getLast().keys()).isEmpty();

        fixture.pass(3);

        assertThat(kept(Signal.Snapshot.class).getFirst().keys()).hasSize(3);
        assertThat(observer.channel.isOpen()).isTrue();
    }

    @Test
    void aHolderThatGoesAndItsReleaseAreKeptAfterAnObserverHasLeft() throws IOException {
        keep(Runnable::run);
        var _ = fixture.observer().channel.close();
        long token = fixture.hold(1, 60, "k");
        fixture.release(fixture.hold(1, 60, "brief"), "brief");
        fixture.pass(1);
        fixture.reconnect(1);
        fixture.pass(1);
        fixture.release(token, "k");
        fixture.pass(1);

        List<Signal.Delta> deltas = kept(Signal.Delta.class);
        assertThat(deltas)
                .flatMap(Signal.Delta::changed)
                .extracting(key -> Objects.requireNonNull(key.holder()).connection())
                .containsExactly(1L, 0L);
        assertThat(deltas).flatMap(Signal.Delta::gone).containsExactly(Key.of("k"));
    }

    @Test
    void aSampleIsOfTheInstantWhenItsKeysWereReadAndHasNoLaterEvent() throws IOException {
        keep(Runnable::run);
        hold(1);
        fixture.holdAnswers();
        fixture.pass(1);
        long waitsSinceNanos = fixture.loop.nowNanos();
        fixture.acquire(2, 2, 30, 30, "k0");
        fixture.pass(3);
        fixture.letAnswersArrive();
        fixture.pass(1);

        assertThat(kept(Signal.Delta.class))
                .filteredOn(delta -> !delta.changed().isEmpty())
                .extracting(delta -> delta.changed().getFirst().waiters(), delta -> delta.asOfNanos() > waitsSinceNanos)
                .containsExactly(tuple(0, false), tuple(1, true));
        assertThat(kept(Signal.Events.class))
                .flatMap(Signal.Events::events)
                .filteredOn(event -> event.kind() == ObservedEvent.Kind.QUEUED)
                .extracting(ReportedEvent::atNanos)
                .containsExactly(waitsSinceNanos);
    }

    @Test
    void aDiskThatHangsPilesNothingUp() {
        List<Runnable> stuck = new ArrayList<>();
        keep(stuck::add);
        fixture.pass(60);

        Observer observer = fixture.observer();
        observer.send(READ);

        assertThat(stuck).hasSize(4);
        assertThat(observer.read().getLast().getRefused().getText()).contains("Check the disk");
    }

    @Test
    void afterADiskHasHungTheHistoryBeginsAgainWithAllKeysAndCountsTheMissedEvents() throws IOException {
        List<Runnable> stuck = new ArrayList<>();
        AtomicBoolean hangs = new AtomicBoolean();
        keep(task -> (hangs.get() ? (Executor) stuck::add : (Executor) Runnable::run).execute(task));
        hangs.set(true);
        fixture.pass(10);
        hold(200);
        fixture.pass(10);
        hangs.set(false);
        stuck.forEach(Runnable::run);
        fixture.pass(1);

        assertThat(kept(Signal.Snapshot.class).getFirst().keys()).hasSize(200);
        List<Signal.Events> batches = kept(Signal.Events.class);
        assertThat(batches.getFirst().missed()).isPositive();
        assertThat(batches.stream()
                        .mapToLong(batch -> batch.missed() + batch.events().size())
                        .sum())
                .isEqualTo(400);
    }

    @Test
    void theFirstObserverGetsTheKeysOfNowAndNotThoseOfTheLastSample() {
        keep(Runnable::run);
        hold(3 * StateFeed.SLICE_KEYS);
        Observer observer = fixture.observer();
        observer.subscribe(StateFilter.newBuilder());
        fixture.pass(0.2);

        assertThat(observer.read())
                .flatMap(reply -> reply.getSnapshot().getKeysList())
                .hasSize(3 * StateFeed.SLICE_KEYS);
    }

    @Test
    void aServerWithoutHistoryAnnouncesThatAndRefusesHistoryRequests() {
        Observer observer = fixture.observer();
        observer.send(READ);

        List<ObserverReply> replies = observer.read();
        assertThat(replies.getFirst().getWelcome().getKeepsHistory()).isFalse();
        assertThat(replies.getLast().hasRefused()).isTrue();
    }

    @Test
    void aReleaseThatWentUnnotedUnderLoadReachesTheHistoryLaterAndAnObserverAtOnce() throws IOException {
        keep(Runnable::run);
        long first = fixture.hold(1, 60, "first");
        long second = fixture.hold(1, 60, "second");
        hold(300);
        fixture.pass(1);
        churn();
        fixture.release(first, "first");
        fixture.pass(4);
        churn();
        fixture.release(second, "second");
        fixture.pass(0.6);

        assertThat(kept(Signal.Delta.class)).flatMap(Signal.Delta::gone).containsExactly(Key.of("first"));
        Observer observer = fixture.observer();
        observer.subscribe(StateFilter.newBuilder());
        fixture.tick();
        assertThat(observer.read())
                .flatMap(reply -> reply.getSnapshot().getKeysList())
                .hasSize(300);
    }

    @Test
    void anOversizedTableLeavesOnlyStatisticsAndContendedKeysInTheHistory() throws IOException {
        keep(Runnable::run);
        hold(LIMITS.maxKeys() + 1);
        fixture.pass(1);
        fixture.acquire(2, 2, 30, 30, "k7");
        fixture.pass(1);

        assertThat(kept(Signal.Delta.class))
                .flatMap(Signal.Delta::changed)
                .extracting(ReportedKey::key)
                .containsExactly(Key.of("k7"));
        assertThat(kept(Signal.Figures.class).getLast().figures().getHeld()).isEqualTo(LIMITS.maxKeys() + 1);
    }

    private void churn() {
        IntStream.range(0, 100).forEach(i -> fixture.release(fixture.hold(i, 60, "brief"), "brief"));
    }
}
