package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.account.Charges;
import io.ticketing.app.operations.analysis.account.HoldRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The clients of a pattern that hold its keys far longer than its other clients do.
 *
 * @param charges what was charged to their long holds
 * @param share their share of all charges, from 0 to 1
 * @param holdNanos the median of those long holds
 * @param others the number of other clients
 * @param othersHoldNanos the typical hold of those
 */
record SlowHolders(Charges charges, double share, long holdNanos, int others, long othersHoldNanos) {
    /** Healthy clients differ too, so a slow one must stand out by this factor. */
    private static final int FACTOR = 4;

    /** Fewer long holds may be accidents, which say nothing about their client. */
    private static final int MIN_HOLDS = 3;

    /** If most of a client's holds are short, a heavy tail that all clients share can give it several long ones by chance. */
    private static final int MIN_OCCASIONAL_HOLDS = 8;

    /** Compares hosts first, because a host may start a new process for each request, and then single programs. */
    static Optional<SlowHolders> find(List<HoldRecord> released, Charges all) {
        return find(released, all, hold -> hold.client().host()).or(() -> find(released, all, HoldRecord::client));
    }

    private static Optional<SlowHolders> find(
            List<HoldRecord> released, Charges all, Function<HoldRecord, Object> holder) {

        List<Double> means = released.stream()
                .collect(Collectors.groupingBy(holder, Collectors.averagingLong(HoldRecord::heldNanos)))
                .values()
                .stream()
                .sorted()
                .toList();
        if (means.isEmpty()) {
            return Optional.empty();
        }
        double limitNanos = FACTOR * means.get((means.size() - 1) / 2);

        // The holds of another pattern are long because they wait for these.
        Charges overlong = all.where(hold -> hold.heldNanos() >= limitNanos
                && hold.pattern().equals(released.getLast().pattern()));
        Set<Object> slowOnes = oftenSlow(overlong, released, holder, limitNanos);
        Predicate<HoldRecord> isSlow = hold -> slowOnes.contains(holder.apply(hold));
        Charges slow = overlong.where(isSlow);
        List<HoldRecord> ofOthers = released.stream().filter(isSlow.negate()).toList();
        int others = (int) ofOthers.stream().map(holder).distinct().count();
        // If others have long holds too, it may be chance that these clients had more of them.
        boolean standOut = slow.totalNanos() >= Charges.MOST * all.totalNanos()
                && slow.holds().size()
                        > FACTOR * (overlong.holds().size() - slow.holds().size())
                && ofOthers.size() >= MIN_HOLDS
                && others >= slow.by(holder).size();
        return standOut
                ? Optional.of(new SlowHolders(
                        slow,
                        all.shareOf(isSlow),
                        HoldRecord.medianNanos(slow.holds()),
                        others,
                        HoldRecord.medianNanos(ofOthers)))
                : Optional.empty();
    }

    /** Returns the holders that have too many long holds for accidents or chance. */
    private static Set<Object> oftenSlow(
            Charges overlong, List<HoldRecord> released, Function<HoldRecord, Object> holder, double limitNanos) {
        // The locks that a hanging client releases at once are one accident.
        Map<Object, Set<Long>> seconds = overlong.holds().stream()
                .filter(HoldRecord::isReleased)
                .collect(Collectors.groupingBy(
                        holder, Collectors.mapping(hold -> hold.untilNanos() / Check.SECOND, Collectors.toSet())));
        Map<Object, Double> longShares = released.stream()
                .collect(Collectors.groupingBy(
                        holder, Collectors.averagingInt(hold -> hold.heldNanos() >= limitNanos ? 1 : 0)));
        int most = seconds.values().stream().mapToInt(Set::size).max().orElse(0);
        int minOccasional = Math.max(MIN_OCCASIONAL_HOLDS, most / FACTOR);
        return seconds.entrySet().stream()
                .filter(each -> each.getValue().size()
                        >= (longShares.getOrDefault(each.getKey(), 1.0) >= 0.5 ? MIN_HOLDS : minOccasional))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }
}
