package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.protocol.Key;
import io.ticketing.server.lock.KeyMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StateFeedTest {
    private final HubFixture fixture = new HubFixture();
    private final List<Key> changed = new ArrayList<>();
    private final Mirror mirror = new Mirror((key, _) -> changed.add(key));

    private StateFeed watching(StateFeed feed) {
        fixture.loop.watch(feed);
        feed.activate(KeyScope.ALL);
        return feed;
    }

    private void hold(int from, int to) {
        IntStream.range(from, to).forEach(i -> fixture.hold(i, 60, "k" + i));
    }

    /** Reads batches of keys until no changes are pending, and returns the number of keys in the largest batch. */
    private int catchUp(StateFeed feed) {
        int max = 0;
        KeyChangeBatch batch;
        do {
            batch = feed.take();
            mirror.apply(batch);
            max = Math.max(max, batch.rows().size());
        } while (!batch.complete() || batch.isStale());
        return max;
    }

    @Test
    void aReplacedStateIsReadInSlicesAndOnlyItsDifferencesAreReported() {
        hold(0, 20_000);
        StateFeed feed = new StateFeed(fixture.loop);
        feed.activate(KeyScope.ALL);
        catchUp(feed);
        changed.clear();
        fixture.release(1, "k0");
        fixture.hold(1, 60, "new");

        feed.onStateReplaced(fixture.loop.state(), 0);

        assertThat(catchUp(feed)).isLessThan(2 * StateFeed.SLICE_KEYS);
        assertThat(changed).containsExactlyInAnyOrder(Key.of("k0"), Key.of("new"));
        assertThat(mirror.find(Key.of("k0"))).isNull();
    }

    @Test
    void keysThatNobodyWaitsForAreNotCopiedUnlessTheyAreWanted() {
        hold(0, 100);
        fixture.acquire(2, 2, 60, 60, "k0");
        StateFeed feed = watching(new StateFeed(fixture.loop));
        feed.activate(KeyScope.CONTENDED);
        catchUp(feed);
        assertThat(mirror.rows().map(KeySnapshot::key)).containsExactly(Key.of("k0"));

        fixture.release(1, "k0");
        fixture.acquire(2, 3, 60, 60, "k1");
        hold(100, 101);
        catchUp(feed);

        assertThat(mirror.rows().map(KeySnapshot::key)).containsExactly(Key.of("k1"));
    }

    @Test
    void keysOfOtherPrefixesAreNotCopiedAndArePassedOverInSlices() {
        hold(0, 50_000);
        StateFeed feed = watching(new StateFeed(fixture.loop));
        feed.activate(KeyScope.beginningWith(ByteString.copyFromUtf8("k4999")));

        KeyChangeBatch first = feed.take();
        mirror.apply(first);
        fixture.hold(1, 60, "other");
        fixture.hold(1, 60, "k4999-new");
        catchUp(feed);

        assertThat(first.shards()).isNotEmpty().hasSizeLessThan(KeyMap.SHARDS / 2);
        assertThat(mirror.rows()).hasSize(12).allMatch(row -> row.key().text().startsWith("k4999"));
    }

    @Test
    void aKeyOutsideTheScopeIsCopiedJustWhileItsQueueIsWatched() {
        hold(0, 10);
        StateFeed feed = watching(new StateFeed(fixture.loop));
        feed.activate(KeyScope.CONTENDED);
        feed.watchQueues(Map.of(Key.of("k3"), 5));
        catchUp(feed);
        feed.onStateReplaced(fixture.loop.state(), 0);
        catchUp(feed);
        assertThat(mirror.rows().map(KeySnapshot::key)).containsExactly(Key.of("k3"));

        feed.watchQueues(Map.of());
        catchUp(feed);

        assertThat(mirror.rows()).isEmpty();
    }

    @Test
    void closingAConnectionReportsOnlyTheKeysThatItStillHolds() {
        StateFeed feed = watching(new StateFeed(fixture.loop));
        long passedOn = fixture.hold(1, 60, "passed-on");
        fixture.acquire(2, 2, 60, 60, "passed-on");
        long released = fixture.hold(1, 60, "released");
        fixture.hold(1, 60, "kept");
        fixture.acquire(3, 3, 0, 60, "third");
        catchUp(feed);
        assertThat(changesAtTheCloseOf(3, feed)).containsExactly(Key.of("third"));

        fixture.release(passedOn, "passed-on");
        fixture.release(released, "released");
        fixture.hold(1, 60, "later");
        catchUp(feed);

        assertThat(changesAtTheCloseOf(1, feed)).containsExactlyInAnyOrder(Key.of("kept"), Key.of("later"));
        assertThat(changesAtTheCloseOf(2, feed)).containsExactly(Key.of("passed-on"));
    }

    private List<Key> changesAtTheCloseOf(int client, StateFeed feed) {
        changed.clear();
        fixture.reconnect(client);
        catchUp(feed);
        return changed;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20_000})
    void whatChangesWhileTheTableIsReadIsNotLostAmongSoManyOtherChanges(int others) {
        hold(0, 6_000);
        StateFeed feed = watching(new StateFeed(fixture.loop));
        mirror.apply(feed.take());
        IntStream.range(0, others).forEach(i -> fixture.release(fixture.hold(i, 60, "brief"), "brief"));
        IntStream.range(0, 3_000).forEach(i -> fixture.release(2L * i + 1, "k" + 2 * i));
        hold(6_000, 9_000);

        catchUp(feed);

        assertThat(mirror.rows().map(KeySnapshot::key).sorted().toList())
                .isEqualTo(fixture.loop.state().keys().stream().sorted().toList());
    }

    @Test
    void aBoundedFeedStopsCopyingAnOversizedTableAndResumesWhenItShrinks() {
        StateFeed feed = watching(new StateFeed(fixture.loop, Integer.MAX_VALUE, 10));
        hold(0, 10);
        catchUp(feed);
        assertThat(mirror.rows()).hasSize(10);

        hold(10, 20);
        catchUp(feed);
        assertThat(mirror.rows()).isEmpty();

        IntStream.range(0, 20).forEach(i -> fixture.acquire(2, i, 30, 30, "k" + i));
        catchUp(feed);
        assertThat(mirror.rows()).hasSize(10);

        fixture.reconnect(2);
        IntStream.range(0, 11).forEach(i -> fixture.release(i + 1L, "k" + i));
        catchUp(feed);
        assertThat(mirror.rows()).hasSize(9);
    }
}
