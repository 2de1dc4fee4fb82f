package io.ticketing.server.lock;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.testing.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that deadlines come out in order, and that removed ones never come out. */
class DeadlineHeapTest {
    private static final Comparator<Item> IN_ORDER =
            Comparator.comparingLong(Item::endNanos).thenComparing(Item::order, Long::compareUnsigned);

    private static final class Item extends DeadlineItem {
        private final long end;
        private final long order;

        Item(long end, long order) {
            this.end = end;
            this.order = order;
        }

        @Override
        public long endNanos() {
            return end;
        }

        @Override
        public long order() {
            return order;
        }

        @Override
        public String toString() {
            return end + "#" + Long.toUnsignedString(order);
        }
    }

    enum Act {
        ADD,
        REMOVE,
        POLL
    }

    record Move(Act act, int figure) {}

    @Test
    void theHeapBehavesLikeASortedList() {
        Seeds.each(1_000, random -> {
            DeadlineHeap<Item> heap = new DeadlineHeap<>();
            List<Item> model = new ArrayList<>();
            long orders = Long.MAX_VALUE - 10;
            for (Move move : moves(random)) {
                switch (move.act()) {
                    case ADD -> add(new Item(move.figure(), ++orders), heap, model);
                    case REMOVE -> remove(move.figure(), heap, model);
                    case POLL -> poll(move.figure(), heap, model);
                }
                assertThat(heap.nextNanos())
                        .isEqualTo(
                                model.stream().mapToLong(Item::endNanos).min().orElse(DeadlineHeap.NEVER));
                assertThat(heap.size()).isEqualTo(model.size());
            }
        });
    }

    private static void add(Item item, DeadlineHeap<Item> heap, List<Item> model) {
        heap.add(item);
        model.add(item);
    }

    private static void remove(int index, DeadlineHeap<Item> heap, List<Item> model) {
        if (!model.isEmpty()) {
            assertThat(heap.remove(model.remove(index % model.size()))).isTrue();
        }
    }

    private static void poll(long nowNanos, DeadlineHeap<Item> heap, List<Item> model) {
        Item first = model.stream()
                .filter(item -> item.hasEnded(nowNanos))
                .min(IN_ORDER)
                .orElse(null);
        assertThat(heap.firstEnded(nowNanos)).isSameAs(first);
        if (first != null) {
            remove(model.indexOf(first), heap, model);
        }
    }

    private static List<Move> moves(Random random) {
        List<Act> acts = List.of(Act.ADD, Act.ADD, Act.ADD, Act.ADD, Act.REMOVE, Act.REMOVE, Act.POLL);
        return Seeds.list(random, 300, () -> new Move(Seeds.oneOf(random, acts), random.nextInt(51)));
    }

    @Test
    void anItemOfAnotherHeapOrOfNoneIsNotRemoved() {
        DeadlineHeap<Item> heap = new DeadlineHeap<>();
        heap.add(new Item(1, 1));
        Item other = new Item(2, 2);
        assertThat(heap.remove(other)).isFalse();
        new DeadlineHeap<Item>().add(other);
        assertThat(heap.remove(other)).isFalse();
        assertThat(heap.nextNanos()).isOne();
    }
}
