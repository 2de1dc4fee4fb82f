package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The holds to which the harm of a period was charged. The checks ask what these holds have in common. This class is not thread-safe. */
public final class Charges {
    /** This share of the harm or of the charges is most of it, and makes its key or its client the culprit. */
    public static final double MOST = 0.6;

    private final List<HoldRecord> holds;
    private final long totalNanos;

    // A finding asks for these in each round, as long as its harm is not judged again.
    private @Nullable List<Key> keys;
    private @Nullable List<Client> clients;

    /** Something that holds have in common, and their share of all charges, from 0 to 1. */
    public record Share<T>(T of, double share) {}

    Charges(List<HoldRecord> holds) {
        this.holds = holds;
        this.totalNanos = sumOf(holds, _ -> true);
    }

    private static long sumOf(List<HoldRecord> holds, Predicate<HoldRecord> test) {
        long nanos = 0;
        for (HoldRecord hold : holds) {
            nanos += test.test(hold) ? hold.chargeNanos() : 0;
        }
        return nanos;
    }

    public List<HoldRecord> holds() {
        return holds;
    }

    public long totalNanos() {
        return totalNanos;
    }

    public Charges where(Predicate<HoldRecord> test) {
        return new Charges(holds.stream().filter(test).toList());
    }

    /** Returns the share of the charges that these holds bear, from 0 to 1. */
    public double shareOf(Predicate<HoldRecord> test) {
        return sumOf(holds, test) / (double) Math.max(1, totalNanos());
    }

    /** Returns whether the holds of the blamed keys bear so much that no other cause can bear most of the charges. */
    public boolean areExplainedBy(Predicate<Key> isBlamed) {
        return shareOf(hold -> isBlamed.test(hold.key())) >= 1 - MOST;
    }

    /** Groups the holds, and returns the groups with the largest share first. */
    public <T> List<Share<T>> by(Function<HoldRecord, T> group) {
        double total = (double) Math.max(1, totalNanos());
        return holds.stream()
                .collect(Collectors.groupingBy(
                        group, LinkedHashMap::new, Collectors.summingLong(HoldRecord::chargeNanos)))
                .entrySet()
                .stream()
                .map(each -> new Share<>(each.getKey(), each.getValue() / total))
                .sorted(Comparator.comparingDouble(each -> -each.share()))
                .toList();
    }

    /** Returns the keys, the most charged first. */
    public List<Key> keys() {
        if (keys == null) {
            keys = by(HoldRecord::key).stream().map(Share::of).toList();
        }
        return keys;
    }

    /** Returns the holders, the most charged first. */
    public List<Client> clients() {
        if (clients == null) {
            clients = by(HoldRecord::client).stream().map(Share::of).toList();
        }
        return clients;
    }
}
