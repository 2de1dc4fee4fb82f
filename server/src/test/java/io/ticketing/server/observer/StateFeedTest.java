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
    private final Bench bench = new Bench();
    private final List<Key> changed = new ArrayList<>();
    private final Mirror mirror = new Mirror((key, _) -> changed.add(key));

    private StateFeed watching(StateFeed feed) {
        bench.loop.watch(feed);
        feed.activate(KeyScope.ALL);
        return feed;
    }

    private void hold(int from, int to) {
        IntStream.range(from, to).forEach(i -> bench.hold(i, 60, "k" + i));
    }

    /** Reads batches until the feed has caught up, and returns the number of keys in the largest batch. */
    private int catchUp(StateFeed feed) {
        int most = 0;
        RowBatch batch;
        do {
            batch = feed.take();
            mirror.apply(batch);
            most = Math.max(most, batch.rows().size());
        } while (!batch.complete() || batch.isStale());
        return most;
    }

    @Test
    void aReplacedStateIsReadInSlicesAndOnlyItsDifferencesAreTold() {
        hold(0, 20_000);
        StateFeed feed = new StateFeed(bench.loop);
        feed.activate(KeyScope.ALL);
        catchUp(feed);
        changed.clear();
        bench.release(1, "k0");
        bench.hold(1, 60, "new");

        feed.onStateReplaced(bench.loop.state(), 0);

        assertThat(catchUp(feed)).isLessThan(2 * StateFeed.SLICE_KEYS);
        assertThat(changed).containsExactlyInAnyOrder(Key.of("k0"), Key.of("new"));
        assertThat(mirror.find(Key.of("k0"))).isNull();
    }

    @Test
    void keysThatNobodyWaitsForAreNotCopiedUnlessTheyAreWanted() {
        hold(0, 100);
        bench.acquire(2, 2, 60, 60, "k0");
        StateFeed feed = watching(new StateFeed(bench.loop));
        feed.activate(KeyScope.CONTENDED);
        catchUp(feed);
        assertThat(mirror.rows().map(KeySnapshot::key)).containsExactly(Key.of("k0"));

        bench.release(1, "k0");
        bench.acquire(2, 3, 60, 60, "k1");
        hold(100, 101);
        catchUp(feed);

        assertThat(mirror.rows().map(KeySnapshot::key)).containsExactly(Key.of("k1"));
    }

    @Test
    void keysOfOtherPrefixesAreNotCopiedAndArePassedOverInSlices() {
        hold(0, 50_000);
        StateFeed feed = watching(new StateFeed(bench.loop));
        feed.activate(KeyScope.beginningWith(ByteString.copyFromUtf8("k4999")));

        RowBatch first = feed.take();
        mirror.apply(first);
        bench.hold(1, 60, "other");
        bench.hold(1, 60, "k4999-new");
        catchUp(feed);

        assertThat(first.shards()).hasSizeLessThan(KeyMap.SHARDS / 2);
        assertThat(mirror.rows()).hasSize(12).allMatch(row -> row.key().text().startsWith("k4999"));
    }

    @Test
    void aKeyOutsideTheScopeIsCopiedJustWhileItsQueueIsWatched() {
        hold(0, 10);
        StateFeed feed = watching(new StateFeed(bench.loop));
        feed.activate(KeyScope.CONTENDED);
        feed.watchQueues(Map.of(Key.of("k3"), 5));
        catchUp(feed);
        feed.onStateReplaced(bench.loop.state(), 0);
        catchUp(feed);
        assertThat(mirror.rows().map(KeySnapshot::key)).containsExactly(Key.of("k3"));

        feed.watchQueues(Map.of());
        catchUp(feed);

        assertThat(mirror.rows()).isEmpty();
    }

    @Test
    void aConnectionThatClosesTellsJustTheKeysThatItHoldsByThen() {
        StateFeed feed = watching(new StateFeed(bench.loop));
        long passedOn = bench.hold(1, 60, "passed-on");
        bench.acquire(2, 2, 60, 60, "passed-on");
        long released = bench.hold(1, 60, "released");
        bench.hold(1, 60, "kept");
        bench.acquire(3, 3, 0, 60, "third");
        catchUp(feed);
        assertThat(changesAtTheCloseOf(3, feed)).containsExactly(Key.of("third"));

        bench.release(passedOn, "passed-on");
        bench.release(released, "released");
        bench.hold(1, 60, "later");
        catchUp(feed);

        assertThat(changesAtTheCloseOf(1, feed)).containsExactlyInAnyOrder(Key.of("kept"), Key.of("later"));
        assertThat(changesAtTheCloseOf(2, feed)).containsExactly(Key.of("passed-on"));
    }

    private List<Key> changesAtTheCloseOf(int client, StateFeed feed) {
        changed.clear();
        bench.reconnect(client);
        catchUp(feed);
        return changed;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20_000})
    void whatChangesWhileTheTableIsReadIsNotLostAmongSoManyOtherChanges(int others) {
        hold(0, 6_000);
        StateFeed feed = watching(new StateFeed(bench.loop));
        mirror.apply(feed.take());
        IntStream.range(0, others).forEach(i -> bench.release(bench.hold(i, 60, "brief"), "brief"));
        IntStream.range(0, 3_000).forEach(i -> bench.release(2L * i + 1, "k" + 2 * i));
        hold(6_000, 9_000);

        catchUp(feed);

        assertThat(mirror.rows().map(KeySnapshot::key).sorted().toList())
                .isEqualTo(bench.loop.state().keys().stream().sorted().toList());
    }

    @Test
    void aBoundedFeedLetsGoOfATableThatOutgrowsItAndTakesItUpAgain() {
        StateFeed feed = watching(new StateFeed(bench.loop, Integer.MAX_VALUE, 10));
        hold(0, 10);
        catchUp(feed);
        assertThat(mirror.rows()).hasSize(10);

        hold(10, 20);
        catchUp(feed);
        assertThat(mirror.rows()).isEmpty();

        IntStream.range(0, 20).forEach(i -> bench.acquire(2, i, 30, 30, "k" + i));
        catchUp(feed);
        assertThat(mirror.rows()).hasSize(10);

        bench.reconnect(2);
        IntStream.range(0, 11).forEach(i -> bench.release(i + 1L, "k" + i));
        catchUp(feed);
        assertThat(mirror.rows()).hasSize(9);
    }
}
