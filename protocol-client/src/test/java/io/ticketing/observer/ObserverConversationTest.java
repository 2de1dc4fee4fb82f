package io.ticketing.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.ticketing.observer.proto.Clock;
import io.ticketing.observer.proto.Delta;
import io.ticketing.observer.proto.Event;
import io.ticketing.observer.proto.EventBatch;
import io.ticketing.observer.proto.EventKind;
import io.ticketing.observer.proto.Holder;
import io.ticketing.observer.proto.Holding;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.observer.proto.KeyState;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.Pong;
import io.ticketing.observer.proto.RefusalReason;
import io.ticketing.observer.proto.Refused;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.SnapshotPart;
import io.ticketing.observer.proto.Waiter;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObserverConversationTest {
    private static final long MILLI = 1_000_000L;

    @Test
    void helloComesFirstAndTheSubscriptionAfterTheWelcome() {
        ObserverFixture it = new ObserverFixture();
        assertThat(it.requests()).singleElement().satisfies(request -> {
            assertThat(request.getHello().getProtocolVersion()).isEqualTo(1);
            assertThat(request.getHello().getObserverToken().toStringUtf8()).isEqualTo("secret");
        });

        it.sendReply(ObserverFixture.welcome("life-1"));

        assertThat(it.requests())
                .extracting(ObserverRequest::getKindCase)
                .startsWith(ObserverRequest.KindCase.WATCH_QUEUES, ObserverRequest.KindCase.SUBSCRIBE);
        assertThat(it.only(Signal.Connected.class).welcome().getServerId()).isEqualTo("life-1");
    }

    @Test
    void aSnapshotIsReportedOnceWhenItsLastPartArrives() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(part(1, false, state("a")));
        assertThat(it.all(Signal.Snapshot.class)).isEmpty();

        it.sendReply(part(1, true, state("b")));

        assertThat(it.only(Signal.Snapshot.class).keys())
                .extracting(ReportedKey::key)
                .containsExactly(Key.of("a"), Key.of("b"));
    }

    @Test
    void eachEarlierPartOfASnapshotReportsProgressWithTheKeysOfTheFirstPart() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(part(1, false, state("a")));
        it.sendReply(part(1, false, state("b")));
        it.conversation.subscribe(ObserverSubscription.EVERYTHING);
        it.sendReply(part(2, false, state("c")));
        it.sendReply(part(2, true, state("d")));

        assertThat(it.progress).extracting(SnapshotProgress::received).containsExactly(1, 2, 1);
        assertThat(it.progress)
                .flatExtracting(SnapshotProgress::firstKeys)
                .extracting(key -> key.key().text())
                .containsExactly("a", "a", "c");
    }

    @Test
    void durationsBecomeInstantsOfTheLocalClock() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(delta(
                1,
                state("a")
                        .setHolding(Holding.HOLDING_HELD)
                        .setSinceChangeMillis(100)
                        .setLastRow(Row.ROW_R1)
                        .setWaiters(1)
                        .setLongestWaitMillis(250)
                        .setHolder(Holder.newBuilder()
                                .setFencingToken(9)
                                .setLeaseMillis(30_000)
                                .setLeaseRemainingMillis(29_000)
                                .setHeldMillis(1_000))
                        .addQueue(Waiter.newBuilder().setWaitedMillis(250).setWaitRemainingMillis(750))));

        ReportedKey key = it.only(Signal.Delta.class).changed().getFirst();
        long now = it.nowNanos();
        assertThat(key.changedNanos()).isEqualTo(now - 100 * MILLI);
        assertThat(key.oldestWaiterSinceNanos()).isEqualTo(now - 250 * MILLI);
        assertThat(key.lastRow()).isEqualTo(MatrixRow.R1);
        assertThat(key.holder()).satisfies(holder -> {
            assertThat(holder.leaseEndsNanos()).isEqualTo(now + 29_000 * MILLI);
            assertThat(holder.grantedNanos()).isEqualTo(now - 1_000 * MILLI);
        });
        assertThat(key.queue())
                .singleElement()
                .satisfies(waiter -> assertThat(waiter.waitEndsNanos()).isEqualTo(now + 750 * MILLI));
    }

    @Test
    void aHugeDurationDoesNotOverflow() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(delta(1, state("a").setHolder(Holder.newBuilder().setLeaseRemainingMillis(-1))));

        ReportedKey key = it.only(Signal.Delta.class).changed().getFirst();
        assertThat(key.holder())
                .satisfies(holder -> assertThat(holder.leaseEndsNanos()).isGreaterThan(it.nowNanos()));
    }

    @Test
    void framesOfAnEarlierSubscriptionAreDropped() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.conversation.subscribe(narrow());
        assertThat(it.requests())
                .last()
                .satisfies(request ->
                        assertThat(request.getSubscribe().getGeneration()).isEqualTo(2));

        it.sendReply(part(1, true, state("old")));
        it.sendReply(delta(1, state("old")));
        it.sendReply(events(1, 0, 1, 5));
        assertThat(it.signals).isEmpty();

        it.sendReply(part(2, true, state("new")));
        assertThat(it.signals).hasSize(1);
    }

    @Test
    void watchingAnotherQueueKeepsTheStream() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.conversation.subscribe(ObserverSubscription.EVERYTHING.withQueuesOf(Set.of(Key.of("a"))));

        assertThat(it.requests())
                .singleElement()
                .satisfies(request -> assertThat(request.getWatchQueues().getKeysList())
                        .containsExactly(ByteString.copyFromUtf8("a")));
        it.sendReply(delta(1, state("a")));
        assertThat(it.signals).hasSize(1);
    }

    @Test
    void repeatingASubscriptionRequestsANewSnapshot() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.conversation.subscribe(ObserverSubscription.EVERYTHING);

        assertThat(it.requests())
                .last()
                .satisfies(request ->
                        assertThat(request.getSubscribe().getGeneration()).isEqualTo(2));
    }

    @Test
    void aFrameThatWaitedOnItsWayIsDatedByWhenItWasMade() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.passMillis(1_900);
        it.sendReply(reply(EventBatch.newBuilder()
                .setGeneration(1)
                .setClock(Clock.newBuilder().setMonotonicNanos(777_500 * MILLI))
                .addEvents(event(1).setMonotonicNanos(777_400 * MILLI))));

        assertThat(it.only(Signal.Events.class).events().getFirst().atNanos())
                .isEqualTo(ObserverFixture.START_NANOS + 400 * MILLI);
    }

    @Test
    void framesAreNotCalledLateAfterTheServersMachineSlept() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.passMillis(1_900);
        it.requests();
        it.passMillis(100);
        // The server's clock has stood still for two seconds.
        answerPings(it, -2_000 * MILLI);
        it.sendReply(ObserverReply.newBuilder()
                .setFigures(NodeFigures.newBuilder().setClock(ObserverFixture.clock()))
                .build());

        assertThat(it.only(Signal.Figures.class).asOfNanos()).isEqualTo(it.nowNanos());
    }

    @Test
    void aNewSnapshotIsRequestedAfterThisMachineSlept() {
        ObserverFixture it = ObserverFixture.welcomed();
        long asleepNanos = 0;
        for (int second = 0; second < 5; second++) {
            answerPings(it, asleepNanos);
            it.passMillis(1_000);
        }
        assertThat(it.requests()).noneMatch(ObserverRequest::hasSubscribe);

        asleepNanos = 600_000 * MILLI;
        it.passMillis(1_000);
        answerPings(it, asleepNanos);
        assertThat(it.requests()).anyMatch(ObserverRequest::hasSubscribe);

        it.passMillis(1_000);
        answerPings(it, asleepNanos);
        assertThat(it.requests()).noneMatch(ObserverRequest::hasSubscribe);
    }

    /** Answers the pings like a server whose monotonic clock is {@code aheadNanos} ahead. */
    private static void answerPings(ObserverFixture it, long aheadNanos) {
        for (ObserverRequest request : it.requests()) {
            if (request.hasPing()) {
                Clock server = Clock.newBuilder()
                        .setMonotonicNanos(ObserverFixture.clock().getMonotonicNanos()
                                + it.nowNanos()
                                - ObserverFixture.START_NANOS
                                + aheadNanos)
                        .build();
                it.sendReply(ObserverReply.newBuilder()
                        .setPong(Pong.newBuilder()
                                .setId(request.getPing().getId())
                                .setClock(server))
                        .build());
            }
        }
    }

    @Test
    void missedEventsThatTheServerReportsArePassedOn() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(events(1, 41, 42, 43));

        assertThat(it.only(Signal.Events.class).missed()).isEqualTo(41);
    }

    @Test
    void missedEventsThatTheServerDoesNotReportAreDetected() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(events(1, 0, 1, 3));
        it.sendReply(events(1, 0, 10, 12));

        assertThat(it.all(Signal.Events.class))
                .extracting(Signal.Events::missed)
                .containsExactly(0L, 7L);
    }

    @Test
    void aReconnectResumesAtTheNextEvent() {
        EventSequence sequence = new EventSequence();
        ObserverFixture first = new ObserverFixture(ObserverSubscription.EVERYTHING, sequence);
        first.sendReply(ObserverFixture.welcome("life-1"));
        first.sendReply(events(1, 0, 1, 5));
        var _ = first.channel.close();

        ObserverFixture second = new ObserverFixture(ObserverSubscription.EVERYTHING, sequence);
        second.sendReply(ObserverFixture.welcome("life-1"));
        assertThat(fromSequence(second)).isEqualTo(5);
        second.sendReply(events(1, 0, 8, 9));

        assertThat(second.only(Signal.Events.class).missed()).isEqualTo(3);
    }

    @Test
    void anEmptyFirstBatchIsEnoughToCountMissedEventsLater() {
        EventSequence sequence = new EventSequence();
        ObserverFixture first = new ObserverFixture(narrow(), sequence);
        first.sendReply(ObserverFixture.welcome("life-1"));
        assertThat(fromSequence(first)).isZero();
        first.sendReply(reply(EventBatch.newBuilder().setGeneration(1).setNextSequence(100)));
        assertThat(first.all(Signal.Events.class)).isEmpty();
        var _ = first.channel.close();

        ObserverFixture second = new ObserverFixture(narrow(), sequence);
        second.sendReply(ObserverFixture.welcome("life-1"));
        assertThat(fromSequence(second)).isEqualTo(100);
    }

    @Test
    void eventsOfARestartedServerAreRequestedFromTheFirst() {
        EventSequence sequence = new EventSequence();
        ObserverFixture first = new ObserverFixture(narrow(), sequence);
        first.sendReply(ObserverFixture.welcome("life-1"));
        first.sendReply(events(1, 0, 500, 505));
        var _ = first.channel.close();

        ObserverFixture second = new ObserverFixture(narrow(), sequence);
        second.sendReply(ObserverFixture.welcome("life-2"));
        assertThat(fromSequence(second)).isEqualTo(1);
        second.sendReply(events(1, 0, 4, 6));

        assertThat(second.only(Signal.Events.class).missed()).isEqualTo(3);
    }

    @Test
    void anEventsTimeIsDerivedFromTheServersClock() {
        ObserverFixture it = ObserverFixture.welcomed();
        Clock clock = Clock.newBuilder()
                .setMonotonicNanos(777_000 * MILLI)
                .setWallMillis(1_700_000_000_000L)
                .build();
        it.sendReply(reply(EventBatch.newBuilder()
                .setGeneration(1)
                .setClock(clock)
                .setNextSequence(2)
                .addEvents(event(1).setMonotonicNanos(776_700 * MILLI))));

        ReportedEvent event = it.only(Signal.Events.class).events().getFirst();
        assertThat(event.atNanos()).isEqualTo(it.nowNanos() - 300 * MILLI);
        assertThat(event.wallMillis()).isEqualTo(1_699_999_999_700L);
    }

    @Test
    void unknownDataFromANewerServerIsSkippedAndNotMisread() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(ObserverReply.newBuilder()
                .setUnknownFields(UnknownFieldSet.newBuilder()
                        .addField(
                                99,
                                UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                        .build())
                .build());
        it.sendReply(reply(EventBatch.newBuilder()
                .setGeneration(1)
                .setClock(ObserverFixture.clock())
                .setNextSequence(3)
                .addEvents(event(1).setKindValue(77))
                .addEvents(event(2).setRowValue(78))));
        it.sendReply(delta(1, state("a").setLastRowValue(79).setHoldingValue(80)));

        Signal.Events events = it.only(Signal.Events.class);
        assertThat(events.missed()).isEqualTo(1);
        assertThat(events.events()).singleElement().satisfies(event -> {
            assertThat(event.sequence()).isEqualTo(2);
            assertThat(event.row()).isNull();
        });
        assertThat(it.only(Signal.Delta.class).changed()).hasSize(1);
        assertThat(it.losses).isEmpty();
    }

    @Test
    void silenceIsReportedAfterTwoHeartbeatsAndEndsWithTheNextFrame() {
        ObserverFixture it = ObserverFixture.welcomed();
        long lastFrame = it.nowNanos();
        it.passMillis(2_000);
        assertThat(it.signals).isEmpty();

        it.passMillis(260);
        assertThat(it.only(Signal.Silent.class).lastFrameNanos()).isEqualTo(lastFrame);

        it.sendReply(delta(1));
        assertThat(it.signals.get(1)).isInstanceOf(Signal.Heard.class);
        it.passMillis(1_000);
        assertThat(it.all(Signal.Silent.class)).hasSize(1);
    }

    @Test
    void theObserversOwnSlownessIsNoSilence() {
        ObserverFixture it = new ObserverFixture();
        it.welcomeTime = Duration.ofSeconds(3);

        it.sendReply(ObserverFixture.welcome("life-1"));
        it.passMillis(1_000);

        assertThat(it.all(Signal.Silent.class)).isEmpty();
    }

    @Test
    void aSuspendedProcessReadsWhatHasArrivedBeforeItBlamesTheServer() {
        ObserverFixture it = ObserverFixture.welcomed();

        it.suspend(Duration.ofSeconds(20));
        it.sendReply(delta(1));
        it.passMillis(1_000);

        assertThat(it.all(Signal.Silent.class)).isEmpty();
        assertThat(it.channel.isOpen()).isTrue();
    }

    @Test
    void aConnectionThatHasDiedDuringASuspensionIsClosedAMomentLater() {
        ObserverFixture it = ObserverFixture.welcomed();

        it.suspend(Duration.ofSeconds(20));
        it.passMillis(260);

        assertThat(it.losses).singleElement().asString().contains("sent nothing for 20 s");
    }

    @Test
    void aFrameThatComesSlowlyIsNoSilence() {
        ObserverFixture it = ObserverFixture.welcomed();

        for (byte one : ObserverFixture.frame(part(1, true, state("slow")))) {
            it.passMillis(1_000);
            it.sendReply(new byte[] {one});
        }

        assertThat(it.signals).singleElement().isInstanceOf(Signal.Snapshot.class);
        assertThat(it.channel.isOpen()).isTrue();
    }

    @Test
    void aConnectionThatStaysSilentIsClosed() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.passMillis(10_500);

        assertThat(it.losses).singleElement().asString().contains("sent nothing for 10 s");
        assertThat(it.channel.isOpen()).isFalse();
        assertThat(it.all(Signal.Silent.class)).hasSize(1);
    }

    @Test
    void aPeerThatNeverSendsAnythingIsDisconnectedWithAHint() {
        ObserverFixture it = new ObserverFixture();
        it.passMillis(10_010);

        assertThat(it.losses).singleElement().asString().contains("client port + 100");
    }

    @Test
    void aPingThatComesBackMeasuresTheTripAndTheWallClock() {
        ObserverFixture it = new ObserverFixture();
        it.sendReply(ObserverFixture.welcome("life-1"));
        long id = it.requests().stream()
                .filter(ObserverRequest::hasPing)
                .findFirst()
                .orElseThrow()
                .getPing()
                .getId();
        long sentMillis = it.nowNanos() / MILLI;
        it.passMillis(40);
        it.sendReply(pong(id, sentMillis + 20 + 3_600_000));

        assertThat(it.only(Signal.RoundTrip.class)).isEqualTo(new Signal.RoundTrip(40 * MILLI, 3_600_000));
        it.sendReply(pong(id, 0));
        it.sendReply(pong(0, 0));
        assertThat(it.all(Signal.RoundTrip.class)).hasSize(1);
    }

    @Test
    void framesMayBeCutAnywhere() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        all.writeBytes(ObserverFixture.frame(ObserverFixture.welcome("life-1")));
        all.writeBytes(ObserverFixture.frame(part(1, true, state("a"))));
        all.writeBytes(ObserverFixture.frame(delta(1, state("b"))));
        ObserverFixture it = new ObserverFixture();
        for (byte one : all.toByteArray()) {
            it.sendReply(new byte[] {one});
        }

        assertThat(it.signals)
                .extracting(signal -> (Object) signal.getClass())
                .containsExactly(Signal.Connected.class, Signal.Snapshot.class, Signal.Delta.class);
    }

    @Test
    void aMessageThatIsNoProtobufEndsTheConnectionForAnotherTry() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(new byte[] {3, (byte) 0xFF, (byte) 0xFF, (byte) 0xFF});

        assertThat(it.losses).hasSize(1);
        assertThat(it.refusals).isEmpty();
    }

    @Test
    void aDamagedTlsRecordEndsTheConnectionForAnotherTry() {
        ObserverFixture it = new ObserverFixture();
        it.channel.pipeline().fireUserEventTriggered(SslHandshakeCompletionEvent.SUCCESS);
        it.channel.pipeline().fireExceptionCaught(new SSLException("Tag mismatch"));

        assertThat(it.losses).singleElement().asString().contains("127.0.0.1:5325", "Tag mismatch");
        assertThat(it.refusals).isEmpty();
    }

    @Test
    void aTlsHandshakeThatFailsIsFinal() {
        ObserverFixture it = new ObserverFixture();
        it.channel.pipeline().fireExceptionCaught(new SSLException("no cipher suites in common"));

        assertThat(it.refusals).singleElement().asString().contains("The TLS handshake with 127.0.0.1:5325 failed");
    }

    @Test
    void aFrameBeyondTheLimitIsNotWaitedFor() {
        ObserverFixture it = ObserverFixture.welcomed();
        it.sendReply(new byte[] {(byte) 0x81, (byte) 0x80, (byte) 0x80, 8});

        assertThat(it.losses).singleElement().asString().contains("over the limit of 16777216");
    }

    @Test
    void controlCharactersInARefusalAreEscaped() {
        ObserverFixture it = new ObserverFixture();
        it.sendReply(ObserverReply.newBuilder()
                .setRefused(Refused.newBuilder().setText("No.\033[2J"))
                .build());

        assertThat(it.refusals).containsExactly("No.\\u{1B}[2J");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.1.0", "0.5.0", "0.5.12-SNAPSHOT"})
    void aServerThatIsTooOldIsRefusedWithBothVersions(String version) {
        ObserverFixture it = welcomedBy(version);

        assertThat(it.refusals)
                .singleElement()
                .asString()
                .contains("127.0.0.1:5325 has version " + version, "(version development)", "0.6.0 or later");
        assertThat(it.signals).isEmpty();
        assertThat(it.losses).isEmpty();
        assertThat(it.conversation.hasAnswered()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.6.0", "0.10.0", "0.50.1", "1.0.0", "10.5.0", "development"})
    void aLaterServerIsAccepted(String version) {
        ObserverFixture it = welcomedBy(version);

        assertThat(it.all(Signal.Connected.class)).hasSize(1);
        assertThat(it.channel.isOpen()).isTrue();
    }

    private static ObserverFixture welcomedBy(String version) {
        ObserverFixture it = new ObserverFixture();
        ObserverReply.Builder reply = ObserverFixture.welcome("life-1").toBuilder();
        reply.getWelcomeBuilder().setServerVersion(version);
        it.sendReply(reply.build());
        return it;
    }

    @ParameterizedTest
    @CsvSource({
        "TOKEN, true, token.observer",
        "VERSION, true, observer.version",
        "NO_MEMORY, true, observer.memory",
        "MALFORMED, true, verbatim",
        "TOO_MANY_OBSERVERS, false, observer.many",
        "STOPPING, false, closed.stopping"
    })
    void aRefusalHasTheCodeOfItsReasonAndIsFinalUnlessItIsTemporary(String reason, boolean isFinal, String code) {
        ObserverFixture it = new ObserverFixture();
        it.sendReply(ObserverReply.newBuilder()
                .setRefused(Refused.newBuilder()
                        .setReason(RefusalReason.valueOf("REFUSAL_REASON_" + reason))
                        .setText("No, for a reason."))
                .build());

        assertThat(isFinal ? it.refusals : it.losses)
                .containsExactly(Problem.of(code, "No, for a reason.").toString());
        assertThat(isFinal ? it.losses : it.refusals).isEmpty();
        assertThat(it.channel.isOpen()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "'ticketing 4f1c2a9b8d7e6f50\n', a client port of wire 0.3",
        "'TCKCLI3\0\3\0\0\377nonce-nonce-nonc', a client port of wire 0.4",
        "'HTTP/1.1 400 Bad Request\r\n\r\n', a web server",
        "'SSH-2.0-OpenSSH_9.9\r\n', an SSH server",
        "'220-mail\r\n', another kind of server"
    })
    void anotherKindOfServerIsIdentified(String says, String name) {
        ObserverFixture it = new ObserverFixture();
        it.sendReply(says);

        assertThat(it.refusals)
                .containsExactly("127.0.0.1:5325 is " + name
                        + ", not an observer port. The observer port is usually the client port + 100.");
        assertThat(it.losses).isEmpty();
    }

    @Test
    void aTlsServerIsIdentifiedWithAHintToUseTls() {
        ObserverFixture it = new ObserverFixture();
        it.sendReply("\26\3\3\0\172\2\0\0\166\3\3");

        assertThat(it.refusals)
                .containsExactly(
                        "127.0.0.1:5325 is a TLS server. Connect with TLS, or use an observer port without it.");
    }

    @Test
    void aDisconnectBeforeTheWelcomeSuggestsTls() {
        ObserverFixture it = new ObserverFixture();
        var _ = it.channel.close();

        assertThat(it.losses)
                .singleElement()
                .asString()
                .contains("127.0.0.1:5325 closed the connection before the observer handshake", "Connect with TLS");
    }

    @Test
    void aTlsServerThatClosesAfterSevenBytesIsIdentified() {
        ObserverFixture it = new ObserverFixture();
        it.sendReply("\25\3\1\0\2\2\12");
        var _ = it.channel.close();

        assertThat(it.refusals).singleElement().asString().contains("a TLS server");
    }

    @Test
    void aVeryShortRefusalIsStillARefusal() {
        ObserverFixture it = new ObserverFixture();
        it.sendReply(ObserverReply.newBuilder()
                .setRefused(Refused.newBuilder().setText("No."))
                .build());
        var _ = it.channel.close();

        assertThat(it.refusals).containsExactly("No.");
    }

    private static ObserverSubscription narrow() {
        return new ObserverSubscription("job/", true, false, 10, KeyOrder.KEY_ORDER_KEY, Set.of(), true, false, 0);
    }

    private static long fromSequence(ObserverFixture it) {
        return it.requests().stream()
                .filter(ObserverRequest::hasSubscribe)
                .findFirst()
                .orElseThrow()
                .getSubscribe()
                .getEvents()
                .getFromSequence();
    }

    private static KeyState.Builder state(String key) {
        return KeyState.newBuilder().setKey(ByteString.copyFromUtf8(key)).setLastRow(Row.ROW_A1);
    }

    private static ObserverReply part(long generation, boolean last, KeyState.Builder... keys) {
        SnapshotPart.Builder part = SnapshotPart.newBuilder()
                .setGeneration(generation)
                .setClock(ObserverFixture.clock())
                .setLast(last);
        List.of(keys).forEach(part::addKeys);
        return ObserverReply.newBuilder().setSnapshot(part).build();
    }

    private static ObserverReply delta(long generation, KeyState.Builder... keys) {
        Delta.Builder delta = Delta.newBuilder().setGeneration(generation).setClock(ObserverFixture.clock());
        List.of(keys).forEach(delta::addChanged);
        return ObserverReply.newBuilder().setDelta(delta).build();
    }

    private static ObserverReply events(long generation, long missed, long first, long next) {
        EventBatch.Builder batch = EventBatch.newBuilder()
                .setGeneration(generation)
                .setClock(ObserverFixture.clock())
                .setMissed(missed)
                .setNextSequence(next);
        for (long sequence = first; sequence < next; sequence++) {
            batch.addEvents(event(sequence));
        }
        return reply(batch);
    }

    private static Event.Builder event(long sequence) {
        return Event.newBuilder()
                .setSequence(sequence)
                .setKind(EventKind.EVENT_KIND_GRANTED)
                .setRow(Row.ROW_A1)
                .addKeys(ByteString.copyFromUtf8("a"));
    }

    private static ObserverReply reply(EventBatch.Builder batch) {
        return ObserverReply.newBuilder().setEvents(batch).build();
    }

    private static ObserverReply pong(long id, long wallMillis) {
        return ObserverReply.newBuilder()
                .setPong(Pong.newBuilder().setId(id).setClock(Clock.newBuilder().setWallMillis(wallMillis)))
                .build();
    }

    @Test
    void keysThatDoNotFitThisProgramsHeapAreNotAskedForAgain() {
        ObserverFixture it = ObserverFixture.welcomed();

        it.channel.pipeline().fireExceptionCaught(new OutOfMemoryError("Java heap space"));

        assertThat(it.refusals).singleElement().asString().contains("This program ran out of memory", "-Xmx");
        assertThat(it.losses).isEmpty();
    }
}
