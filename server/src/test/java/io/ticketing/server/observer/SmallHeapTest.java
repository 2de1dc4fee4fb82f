package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.netty.channel.embedded.EmbeddedChannel;
import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.EventFilter;
import io.ticketing.observer.proto.RefusalReason;
import io.ticketing.observer.proto.StateFilter;
import io.ticketing.observer.proto.Subscribe;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Checks that observers cannot make a server run out of memory. */
class SmallHeapTest {
    /** Enough heap to show 100 keys to one observer, but not to two. */
    private static final long HEAP_BYTES = 60_000;

    @AutoClose
    private final HubFixture fixture = new HubFixture(ObserverHub.RING_EVENTS, ObserverToken.NONE, HEAP_BYTES);

    @Test
    void aTableThatCannotBeShownIsRefusedBeforeAKeyIsSent() {
        hold(0, 200);

        Observer observer = observing(StateFilter.newBuilder());

        assertRefused(observer);
        assertThat(observer.keys).isEmpty();
    }

    @Test
    void anObserverIsRefusedWhenTheTableOutgrowsTheRoomAndServedAgainWhenItHasShrunk() {
        hold(0, 100);
        Observer first = observing(StateFilter.newBuilder());
        assertThat(first.keys).hasSize(100);

        long token = fixture.hold(1, 60, "one-too-many");
        fixture.tick();
        assertRefused(first);

        fixture.release(token, "one-too-many");
        assertThat(observing(StateFilter.newBuilder()).keys).hasSize(100);
    }

    @Test
    void earlierObserversStayAndObserversOfFewKeysAreAccepted() {
        hold(0, 100);
        Observer first = observing(StateFilter.newBuilder());

        assertRefused(observing(StateFilter.newBuilder()));
        Observer ofFew = observing(StateFilter.newBuilder().setFirstCount(3));
        fixture.pass(1);

        assertThat(ofFew.keys).hasSize(3);
        assertThat(ofFew.channel.isOpen()).isTrue();
        assertThat(first.channel.isOpen()).isTrue();
    }

    @Test
    void contendedKeysAreShownOfAnyTableAlsoWhileOthersAreRefused() {
        hold(0, 200);
        fixture.acquire(2, 2, 60, 60, "key-7");
        Observer observer = observing(StateFilter.newBuilder().setContendedOnly(true));

        assertRefused(observing(StateFilter.newBuilder()));
        fixture.acquire(2, 3, 60, 60, "key-8");
        fixture.pass(0.1);
        observer.read();

        assertThat(observer.keyTexts()).containsExactly("key-7", "key-8");
    }

    @Test
    void aWatchedKeyAndTheFewOfAPrefixAreShownOfAnyTable() {
        hold(0, 1_000);
        Observer ofOne = fixture.observer();
        ofOne.watchQueues(1, "key-1");
        ofOne.subscribe(StateFilter.newBuilder().setContendedOnly(true));
        Observer ofFew = observing(beginningWith("key-99"));
        fixture.pass(0.2);
        ofOne.read();
        ofFew.read();

        assertThat(ofOne.keyTexts()).containsExactly("key-1");
        assertThat(ofFew.keys).hasSize(11);
    }

    @Test
    void aPrefixOfTooManyKeysIsRefusedButALaterSmallOneIsNot() {
        hold(0, 1_000);
        Observer ofMany = fixture.observer();
        ofMany.subscribe(beginningWith("key-"));
        Observer ofFew = observing(beginningWith("key-99"));
        fixture.pass(0.2);
        ofFew.read();

        assertRefused(ofMany);
        assertThat(ofFew.keys).hasSize(11);
        assertThat(ofFew.channel.isOpen()).isTrue();
    }

    private static StateFilter.Builder beginningWith(String prefix) {
        return StateFilter.newBuilder().setKeyPrefix(ByteString.copyFromUtf8(prefix));
    }

    @Test
    void whenTheHeapRunsOutAllTheSameObserversOfKeysAreRefusedAndLaterOnesSeeTheWholeTable() {
        hold(0, 3);
        Observer first = observing(StateFilter.newBuilder());
        EmbeddedChannel exhausting = new EmbeddedChannel() {
            @Override
            public boolean isWritable() {
                throw new OutOfMemoryError("made up");
            }
        };
        fixture.hub.live().welcome(exhausting, false, () -> false);
        fixture.hub
                .live()
                .subscribe(
                        exhausting,
                        Subscribe.newBuilder()
                                .setState(StateFilter.newBuilder())
                                .build());
        hold(3, 5);
        fixture.pass(0.1);

        assertRefused(first);
        assertThat(observing(StateFilter.newBuilder()).keys).hasSize(5);
    }

    @Test
    void anyOtherErrorDisconnectsTheObserversAndLaterOnesSeeTheWholeTable() {
        hold(0, 3);
        Observer first = observing(StateFilter.newBuilder());
        EmbeddedChannel broken = new EmbeddedChannel() {
            @Override
            public boolean isWritable() {
                throw new IllegalStateException("made up");
            }
        };
        fixture.hub.live().welcome(broken, false, () -> false);
        fixture.hub
                .live()
                .subscribe(
                        broken,
                        Subscribe.newBuilder()
                                .setState(StateFilter.newBuilder())
                                .build());
        hold(3, 5);
        fixture.pass(0.1);

        assertThat(first.channel.isOpen()).isFalse();
        assertThat(observing(StateFilter.newBuilder()).keys).hasSize(5);
    }

    @Test
    void eventsNeedNoHeapBudget() {
        hold(0, 200);
        Observer observer = fixture.observer();
        observer.subscribeToEvents(EventFilter.newBuilder());
        fixture.tick();

        hold(200, 201);
        fixture.tick();
        observer.read();

        assertThat(observer.events).isNotEmpty();
        assertThat(observer.channel.isOpen()).isTrue();
    }

    private void hold(int from, int until) {
        for (int i = from; i < until; i++) {
            fixture.hold(1, 60, "key-" + i);
        }
    }

    private Observer observing(StateFilter.Builder filter) {
        Observer observer = fixture.observer();
        observer.subscribe(filter);
        fixture.tick();
        observer.read();
        return observer;
    }

    private static void assertRefused(Observer observer) {
        observer.read();
        assertThat(observer.replies.getLast().getRefused().getReason())
                .isEqualTo(RefusalReason.REFUSAL_REASON_NO_MEMORY);
        assertThat(observer.channel.isOpen()).isFalse();
    }
}
