package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.ClientFacts;
import io.ticketing.app.operations.analysis.client.Subject;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The lowest and highest counts that one client has had in the last ten seconds. Short holds come and go faster than a person
 * reads, but these stay the same. Use this class only on the JavaFX thread.
 */
final class RecentCounts {
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Deque<Sample> samples = new ArrayDeque<>();
    private Optional<Subject.OfClient> client = Optional.empty();

    private record Sample(ClientFacts facts, Map<Subject, ClientFacts.Counts> summed, long atNanos) {}

    record Span(int fewest, int most) {}

    void add(Optional<Subject.OfClient> shown, ClientFacts facts, long nowNanos) {
        if (!shown.equals(client)) {
            client = shown;
            samples.clear();
        }
        if (samples.isEmpty() || !samples.getLast().facts().equals(facts)) {
            Map<Subject, ClientFacts.Counts> summed = new HashMap<>();
            facts.rows().stream()
                    .filter(row -> row.single().isEmpty())
                    .forEach(row -> summed.put(row.subject(), row.counts()));
            samples.add(new Sample(facts, summed, nowNanos));
        }
        // A replay can also jump back.
        while (samples.size() > 1 && Math.abs(nowNanos - samples.getFirst().atNanos()) > KEPT_NANOS) {
            samples.removeFirst();
        }
    }

    Span of(ToIntFunction<ClientFacts.Now> count) {
        return spanOf(samples.stream().map(sample -> sample.facts().now()).mapToInt(count));
    }

    /** A long hold or wait is steady by itself, and has only its present count. */
    Span of(ClientFacts.Row row, ToIntFunction<ClientFacts.Counts> count) {
        Stream<ClientFacts.Counts> earlier = samples.stream()
                .filter(_ -> row.single().isEmpty())
                .flatMap(sample -> Stream.ofNullable(sample.summed().get(row.subject())));
        return spanOf(Stream.concat(Stream.of(row.counts()), earlier).mapToInt(count));
    }

    private static Span spanOf(IntStream counts) {
        IntSummaryStatistics all = counts.summaryStatistics();
        return new Span(all.getMin(), all.getMax());
    }
}
