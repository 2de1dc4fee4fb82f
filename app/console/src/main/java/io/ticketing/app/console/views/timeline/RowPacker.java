package io.ticketing.app.console.views.timeline;

import io.ticketing.app.operations.analysis.locks.LockSpan;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.stream.IntStream;

/**
 * Distributes the bars of one lane over rows so that they do not overlap. A hold continues in the row of the wait that
 * led to it, and every other bar takes the first free row.
 */
final class RowPacker {
    private final List<List<LockSpan>> rows = new ArrayList<>();
    private final BitSet taken = new BitSet();
    private final PriorityQueue<Taken> byEnd = new PriorityQueue<>(Comparator.comparingLong(Taken::untilNanos));
    private final Map<Long, Integer> rowOfToken = new HashMap<>();

    private record Taken(int row, long untilNanos) {}

    private RowPacker() {}

    static List<Row> pack(Lane lane, List<LockSpan> bars) {
        RowPacker packer = new RowPacker();
        bars.stream().sorted(Bars.BY_START).forEach(packer::add);
        return IntStream.range(0, packer.rows.size())
                .mapToObj(index -> new Row(lane, index, packer.rows.get(index)))
                .toList();
    }

    private void add(LockSpan bar) {
        while (!byEnd.isEmpty() && byEnd.element().untilNanos() <= bar.fromNanos()) {
            taken.clear(byEnd.remove().row());
        }
        Integer ofWait = Bars.isHold(bar) ? rowOfToken.remove(bar.fencingToken()) : null;
        int row = ofWait != null && !taken.get(ofWait) ? ofWait : taken.nextClearBit(0);
        if (row == rows.size()) {
            rows.add(new ArrayList<>());
        }
        rows.get(row).add(bar);
        taken.set(row);
        byEnd.add(new Taken(row, Bars.endOfWork(bar, Long.MAX_VALUE)));
        if (bar.outcome() == LockSpan.SpanOutcome.GRANTED) {
            rowOfToken.put(bar.fencingToken(), row);
        }
    }
}
