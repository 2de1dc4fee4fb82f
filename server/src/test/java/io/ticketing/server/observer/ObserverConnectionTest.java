package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.google.protobuf.ByteString;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.EventFilter;
import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.ObserverReply;
import io.ticketing.observer.proto.ObserverRequest;
import io.ticketing.observer.proto.RefusalReason;
import io.ticketing.observer.proto.Refused;
import io.ticketing.observer.proto.Row;
import io.ticketing.observer.proto.RowCount;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.observer.proto.Subscribe;
import io.ticketing.observer.proto.WriteJournal;
import io.ticketing.testing.Seeds;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class ObserverConnectionTest {
    private static final ObserverToken TOKEN = ObserverToken.of("look but do not touch");

    @AutoClose
    private final HubFixture fixture = new HubFixture(64, TOKEN);

    @Test
    void aWriterWhoseWritesAreUnansweredIsNotReadUntilTheyAre() {
        try (HubFixture open = new HubFixture()) {
            Observer writer = open.observer();
            ObserverRequest write = ObserverRequest.newBuilder()
                    .setWriteJournal(WriteJournal.getDefaultInstance())
                    .build();
            writer.send(write);
            writer.send(write);
            assertThat(writer.channel.config().isAutoRead()).isFalse();

            open.runJournalThread();

            assertThat(writer.read()).filteredOn(ObserverReply::hasReceipt).hasSize(2);
            assertThat(writer.channel.config().isAutoRead()).isTrue();
        }
    }

    @Test
    void theWelcomeSaysForHowLongTheLockLoopHasNotAnswered() {
        Observer early = fixture.observer();
        fixture.holdAnswers();
        fixture.pass(9);
        assertThat(early.channel.isOpen()).isTrue();
        fixture.pass(11);
        assertThat(early.channel.isOpen()).isFalse();
        assertThat(fixture.observer().read().getFirst().getWelcome().getLoopSilenceMillis())
                .isBetween(19_900L, 20_100L);

        fixture.letAnswersArrive();
        assertThat(fixture.observer().read().getFirst().getWelcome().getLoopSilenceMillis())
                .isZero();
    }

    @Test
    void theRightTokenIsWelcome() {
        Observer observer = fixture.observer();

        assertThat(observer.read()).singleElement().matches(ObserverReply::hasWelcome);
        assertThat(observer.channel.isOpen()).isTrue();
    }

    @Test
    void aTokenWithAFinalLineBreakIsWelcome() {
        Observer observer = fixture.beforeHandshake();
        observer.hello(ObserverToken.of("look but do not touch\n"));

        assertThat(observer.read()).singleElement().matches(ObserverReply::hasWelcome);
    }

    @Test
    void aWrongTokenIsRefusedWithASentenceAndTheConnectionEnds() {
        Observer observer = fixture.beforeHandshake();
        observer.hello(ObserverToken.of("guess"));

        assertThat(refusalOf(observer)).satisfies(refused -> {
            assertThat(refused.getReason()).isEqualTo(RefusalReason.REFUSAL_REASON_TOKEN);
            assertThat(refused.getText()).contains("observer token");
        });
        assertThat(observer.channel.isOpen()).isFalse();
    }

    @Test
    void aConnectionMayTryOnlyOneToken() {
        Observer observer = fixture.beforeHandshake();
        ByteArrayOutputStream both = new ByteArrayOutputStream();
        both.writeBytes(Observer.frame(Observer.hello(1, ObserverToken.of("guess"))));
        both.writeBytes(Observer.frame(Observer.hello(1, TOKEN)));
        observer.sendBytes(both.toByteArray());

        assertThat(observer.read()).singleElement().matches(ObserverReply::hasRefused);
        assertThat(fixture.hub.live().subscriberCount()).isZero();
    }

    @Test
    void whatWasReadForAPortThatHasClosedMeanwhileIsDropped() {
        fixture.observer();
        fixture.closePort();

        assertThatNoException().isThrownBy(fixture::tick);
    }

    @Test
    void anotherVersionIsRefused() {
        Observer observer = fixture.beforeHandshake();
        observer.send(Observer.hello(2, TOKEN));

        assertThat(refusalOf(observer).getReason()).isEqualTo(RefusalReason.REFUSAL_REASON_VERSION);
    }

    @Test
    void leakedObserversDisplaceEachOtherButNeitherTheFirstOnesNorAnotherProgram() {
        List<Observer> leaked = new ArrayList<>();
        IntStream.range(0, 60).forEach(i -> leaked.add(observerNamed("exporter-" + i)));
        Observer console = observerNamed("ticketing console");
        IntStream.range(60, 120).forEach(i -> leaked.add(observerNamed("exporter-" + i)));

        assertThat(console.read()).singleElement().matches(ObserverReply::hasWelcome);
        assertThat(console.channel.isOpen()).isTrue();
        assertThat(leaked.subList(0, ObserverSeats.REGULAR)).allMatch(each -> each.channel.isOpen());
        assertThat(refusalOf(leaked.get(ObserverSeats.REGULAR)).getReason())
                .isEqualTo(RefusalReason.REFUSAL_REASON_TOO_MANY_OBSERVERS);
        assertThat(fixture.hub.live().subscriberCount()).isEqualTo(ObserverSeats.REGULAR + ObserverSeats.SPARE);
    }

    @Test
    void aBuiltInMonitorTakesNoSeatFromOthers() {
        List<Observer> all = new ArrayList<>(List.of(observerNamed(MonitorSite.PROGRAM)));
        IntStream.range(0, ObserverSeats.REGULAR + ObserverSeats.SPARE)
                .forEach(_ -> all.add(observerNamed("ticketing console")));

        assertThat(all).allMatch(each -> each.channel.isOpen());
    }

    @Test
    void anIdleTableIsReadLessOftenForABuiltInMonitorButARequestReachesItAtOnce() {
        Observer monitor = observerNamed(MonitorSite.PROGRAM);
        monitor.send(ObserverRequest.newBuilder()
                .setSubscribe(Subscribe.newBuilder()
                        .setEvents(EventFilter.getDefaultInstance())
                        .setFiguresEveryMillis(1))
                .build());
        fixture.time.advanceSeconds(1);
        fixture.tick();
        assertThat(monitor.read()).anyMatch(ObserverReply::hasFigures);

        fixture.time.advanceSeconds(0.1);
        fixture.tick();
        assertThat(monitor.read()).isEmpty();

        fixture.acquire(1, 1, 0, 10, "key");
        fixture.tick();
        assertThat(monitor.read()).anyMatch(ObserverReply::hasEvents);
    }

    private Observer observerNamed(String name) {
        Observer observer = fixture.beforeHandshake();
        ObserverRequest.Builder hello = Observer.hello(1, TOKEN).toBuilder();
        hello.getHelloBuilder().setObserverName(name);
        observer.send(hello.build());
        return observer;
    }

    @Test
    void peersWithoutHelloDisplaceOnlyEachOther() {
        List<Observer> observers = Stream.generate(fixture::observer)
                .limit(ObserverSeats.REGULAR + 1)
                .toList();
        List<Observer> silent =
                Stream.generate(fixture::beforeHandshake).limit(100).toList();

        assertThat(observers).allMatch(each -> each.channel.isOpen());
        assertThat(silent).filteredOn(each -> each.channel.isOpen()).hasSize(ObserverSeats.BEFORE_HELLO);
        assertThat(fixture.observer().read()).singleElement().matches(ObserverReply::hasWelcome);
    }

    @Test
    void aPeerWithoutHelloIsClosedAfterTenSecondsWithoutARefusal() {
        Observer observer = fixture.beforeHandshake();
        observer.channel.advanceTimeBy(ObserverConnection.HELLO_SECONDS * 1_000 - 1, TimeUnit.MILLISECONDS);
        observer.channel.runScheduledPendingTasks();
        assertThat(observer.channel.isOpen()).isTrue();

        observer.channel.advanceTimeBy(1, TimeUnit.MILLISECONDS);
        observer.channel.runScheduledPendingTasks();

        assertThat(observer.read()).isEmpty();
        assertThat(observer.channel.isOpen()).isFalse();
    }

    @Test
    void aWelcomedObserverMayBeQuiet() {
        Observer observer = fixture.observer();
        observer.channel.advanceTimeBy(60, TimeUnit.SECONDS);
        observer.channel.runScheduledPendingTasks();

        assertThat(observer.channel.isOpen()).isTrue();
    }

    @Test
    void aRequestBeforeHelloIsRefused() {
        Observer observer = fixture.beforeHandshake();
        observer.ping(1);

        assertThat(refusalOf(observer).getReason()).isEqualTo(RefusalReason.REFUSAL_REASON_MALFORMED);
    }

    @Test
    void aRequestOfAKindThatIsNotKnownIsRefused() {
        Observer observer = fixture.observer();
        observer.read();
        observer.send(ObserverRequest.getDefaultInstance());

        assertThat(refusalOf(observer).getReason()).isEqualTo(RefusalReason.REFUSAL_REASON_MALFORMED);
    }

    @Test
    void aPingIsAnsweredWithTheServersClocks() {
        Observer observer = fixture.observer();
        fixture.tick();
        observer.read();
        fixture.time.advanceSeconds(0.5);
        observer.ping(17);

        assertThat(observer.read()).singleElement().satisfies(reply -> {
            assertThat(reply.getPong().getId()).isEqualTo(17);
            assertThat(reply.getPong().getClock().getMonotonicNanos()).isEqualTo(500_000_000L);
            assertThat(reply.getPong().getClock().getWallMillis()).isEqualTo(1_000_000L);
        });
    }

    @Test
    void aStuckLockLoopLeavesPingsUnanswered() {
        Observer observer = fixture.observer();
        observer.read();
        fixture.hub.tick();
        fixture.time.advanceSeconds(1.1);
        observer.ping(17);

        assertThat(observer.read()).isEmpty();
    }

    @Test
    void helloMayComeByteByByte() {
        Observer observer = fixture.beforeHandshake();
        for (byte one : Observer.frame(Observer.hello(1, TOKEN))) {
            assertThat(observer.read()).isEmpty();
            observer.sendBytes(new byte[] {one});
        }

        assertThat(observer.read()).singleElement().matches(ObserverReply::hasWelcome);
    }

    @Test
    void aMessageThatIsNoProtobufEndsTheConnection() {
        Observer observer = fixture.observer();
        observer.read();
        observer.sendBytes(new byte[] {3, (byte) 0xFF, (byte) 0xFF, (byte) 0xFF});

        assertThat(observer.channel.isOpen()).isFalse();
        assertThat(observer.read()).isEmpty();
        assertThat(fixture.hub.live().subscriberCount()).isZero();
    }

    @Test
    void aLengthBeyondTheLimitEndsTheConnectionBeforeItsBytesCome() {
        Observer observer = fixture.observer();
        observer.sendBytes(new byte[] {(byte) 0x81, (byte) 0x80, (byte) 0x40});

        assertThat(observer.channel.isOpen()).isFalse();
    }

    @Test
    void noBytesOfAnUnknownPeerDoHarm() {
        Seeds.each(300, random -> {
            boolean afterHello = random.nextBoolean();
            byte[] bytes = new byte[200];
            random.nextBytes(bytes);
            bytes[0] &= 0x3F;
            try (HubFixture own = new HubFixture(64, TOKEN)) {
                Observer observer = afterHello ? own.observer() : own.beforeHandshake();
                observer.sendBytes(bytes);
                own.hold(1, 30, "a");
                own.pass(0.2);

                Observer other = own.observer();
                other.subscribe(StateFilter.newBuilder());
                own.tick();
                other.read();
                assertThat(other.keyTexts()).containsExactly("a");
            }
        });
    }

    @Test
    void figuresComeAtTheIntervalAskedForAndCountEveryKeyOnce() {
        Observer observer = fixture.observer();
        fixture.hold(1, 30, "held");
        fixture.hold(1, 1, "expired");
        fixture.hold(1, 30, "x");
        fixture.acquire(2, 2, 60, 30, "reserved", "x");
        fixture.pass(1.1);
        observer.subscribe(Subscribe.newBuilder().setFiguresEveryMillis(1_000));
        fixture.pass(2.5);
        observer.read();

        assertThat(observer.figures).hasSize(3);
        NodeFigures last = observer.figures.getLast();
        assertThat(last.getKeys()).isEqualTo(4);
        assertThat(last.getHeld()).isEqualTo(2);
        assertThat(last.getExpired()).isEqualTo(1);
        assertThat(last.getWaiters()).isEqualTo(1);
        assertThat(last.getObservers()).isEqualTo(1);
        assertThat(last.getHighestToken()).isEqualTo(3);
        assertThat(last.getRowCountsList())
                .contains(RowCount.newBuilder().setRow(Row.ROW_A1).setCount(3).build());
        assertThat(last.getUptimeMillis()).isBetween(3_000L, 4_000L);
        assertThat(last.getHeapMaxBytes()).isGreaterThanOrEqualTo(last.getHeapUsedBytes());
        assertThat(last.getHeapRetainedBytes()).isBetween(1L, last.getHeapMaxBytes());
        assertThat(last.hasCertificate()).isFalse();
    }

    @Test
    void theStatisticsFollowTheLongestQueueAsWaitersComeAndGo() {
        Observer observer = fixture.observer();
        fixture.hold(1, 600, "long");
        fixture.hold(1, 600, "short");
        for (int owner = 1; owner <= 20; owner++) {
            fixture.acquire(2, owner, 2, 30, "long");
        }
        fixture.acquire(2, 21, 4, 30, "short");
        fixture.acquire(2, 22, 4, 30, "long", "short");
        observer.subscribe(Subscribe.newBuilder().setFiguresEveryMillis(1_000));
        fixture.pass(5.5);
        observer.read();

        assertThat(observer.figures.stream()
                        .map(each -> each.getLimitUse().getWaitersPerKey())
                        .distinct())
                .containsExactly(21, 2, 0);
    }

    @Test
    void refusalsAreEventsButNoChangesOfTheState() {
        Observer observer = fixture.observer();
        observer.subscribe(
                Subscribe.newBuilder().setState(StateFilter.newBuilder()).setEvents(EventFilter.newBuilder()));
        fixture.hold(1, 30, "a");
        fixture.pass(0.1);
        observer.read();
        observer.replies.clear();
        fixture.acquire(2, 2, 0, 30, "a");
        fixture.release(99, "a");
        fixture.pass(0.1);
        observer.read();

        assertThat(observer.events).hasSize(6);
        assertThat(observer.replies).allMatch(ObserverReply::hasEvents);
    }

    @Test
    void observersDoNotAffectEachOther() {
        Observer one = fixture.observer();
        Observer two = fixture.observer();
        fixture.hold(1, 30, "a");
        one.subscribe(StateFilter.newBuilder().setKeyPrefix(ByteString.copyFromUtf8("b")));
        two.subscribe(StateFilter.newBuilder());
        one.reads(false);
        fixture.pass(0.1);
        var _ = one.channel.close();
        fixture.hold(1, 30, "c");
        fixture.pass(0.1);
        two.read();

        assertThat(two.keyTexts()).containsExactly("a", "c");
    }

    private static Refused refusalOf(Observer observer) {
        observer.read();
        assertThat(observer.replies).last().matches(ObserverReply::hasRefused);
        return observer.replies.getLast().getRefused();
    }
}
