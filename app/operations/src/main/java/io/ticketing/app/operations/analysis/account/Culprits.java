package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Bursts;
import io.ticketing.app.operations.platform.log.Gate;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The clients that are to blame for some harm. Their holds bear most of it, and are far longer than those of the other
 * clients. The first alone would blame a host that simply does most of the work, and the second one that hurts nobody.
 *
 * @param charges what was charged to their long holds
 * @param share their share of all charges, from 0 to 1
 * @param holdNanos the median of those long holds
 * @param others the number of other clients
 * @param othersHoldNanos the typical hold of those
 * @param areOftenSlow whether long holds are their habit, and not a few incidents such as a hang or a crash
 */
public record Culprits(
        Charges charges, double share, long holdNanos, int others, long othersHoldNanos, boolean areOftenSlow) {
    /** Healthy clients differ too, so a culprit must stand out by this factor. */
    private static final int FACTOR = 4;

    /** Fewer long holds are no habit. */
    private static final int MIN_HOLDS = 3;

    /** If most of a client's holds are short, a heavy tail that all clients share can give it several long ones by chance. */
    private static final int MIN_OCCASIONAL_HOLDS = 8;

    /**
     * Compares hosts first, because a host may start a new process for each request, and then single programs.
     *
     * @param source the keys whose holds are compared
     * @param all the charges of the harm
     * @param sinceNanos when the harm began, from the local monotonic clock
     */
    public static Optional<Culprits> find(Cut source, Charges all, long sinceNanos, long nowNanos) {
        Comparison hosts = new Comparison(source, all, sinceNanos, Client::host);
        return hosts.oftenSlow(nowNanos)
                .or(() -> new Comparison(source, all, sinceNanos, client -> client).oftenSlow(nowNanos))
                .or(() -> hosts.mostCharged(nowNanos));
    }

    /** Returns their host, unless they run on several. */
    public Optional<String> host() {
        List<String> hosts =
                charges.clients().stream().map(Client::host).distinct().toList();
        return hosts.size() == 1 ? Optional.of(hosts.getFirst()) : Optional.empty();
    }

    public boolean isOneOfTheirLongHolds(HoldRecord hold) {
        return FACTOR * hold.heldNanos() > holdNanos
                && hold.heldNanos() > othersHoldNanos
                && charges.clients().contains(hold.client());
    }

    /** The holds of one period, grouped by their host or by their program. */
    private static final class Comparison {
        private final Cut source;
        private final Charges all;
        private final long sinceNanos;
        private final Function<Client, Object> group;
        private final Function<HoldRecord, Object> holder;
        private final List<HoldRecord> released;
        private final double limitNanos;
        private final Charges overlong;

        Comparison(Cut source, Charges all, long sinceNanos, Function<Client, Object> group) {
            this.source = source;
            this.all = all;
            this.sinceNanos = sinceNanos;
            this.group = group;
            this.holder = group.compose(HoldRecord::client);
            this.released = source.releasedSince(sinceNanos);
            List<Double> means = released.stream()
                    .collect(Collectors.groupingBy(holder, Collectors.averagingLong(HoldRecord::heldNanos)))
                    .values()
                    .stream()
                    .sorted()
                    .toList();
            this.limitNanos = means.isEmpty() ? 0 : FACTOR * means.get((means.size() - 1) / 2);
            // The holds of another pattern are long because they wait for these.
            this.overlong = all.where(hold -> isLong(hold) && hold.pattern().equals(source.patternAccount()));
        }

        private boolean isLong(HoldRecord hold) {
            return hold.heldNanos() >= limitNanos;
        }

        Optional<Culprits> oftenSlow(long nowNanos) {
            Set<Object> suspects = holdersWithAHabit();
            Gate gate = new Gate("slow client", source.subject());
            if (!gate.passes(!suspects.isEmpty(), "no client often holds far longer than the others")) {
                return Optional.empty();
            }
            // A slow client for which nobody happened to wait is not one of the fast ones.
            Set<Object> slow = new HashSet<>(suspects);
            longShares().forEach((each, share) -> {
                if (share >= 0.5) {
                    slow.add(each);
                }
            });
            Optional<Culprits> blamed = blame(suspects, ofOthers(slow), true);
            if (!gate.passes(blamed.isPresent(), "the long holds do not cause most of the waiting")) {
                return Optional.empty();
            }
            return blamed.filter(found -> gate.passes(
                            found.count() > FACTOR * (overlong.holds().size() - found.count()),
                            "others have long holds too, so it may be chance")
                    && gate.passes(
                            found.others() >= suspects.size() && ofOthers(slow).size() >= MIN_HOLDS,
                            "there are too few fast clients to compare with")
                    && gate.passes(workBesideOthers(slow, nowNanos), "the fast clients worked at another time"));
        }

        /** Clients that have replaced the others, or were replaced by them, are all the clients of their time. */
        private boolean workBesideOthers(Set<Object> suspects, long nowNanos) {
            List<Stay> stays = source.patternAccount().stays(nowNanos).stream()
                    .filter(stay -> stay.lastNanos() >= sinceNanos)
                    .toList();
            Predicate<Stay> isTheirs = stay -> suspects.contains(group.apply(stay.client()));
            Optional<Stay> theirs = stays.stream().filter(isTheirs).reduce(Stay::plus);
            Optional<Stay> others = stays.stream().filter(isTheirs.negate()).reduce(Stay::plus);
            return theirs.isPresent() && others.isPresent() && others.get().coversMostOf(theirs.get(), sinceNanos);
        }

        private Set<Object> holdersWithAHabit() {
            // The locks that a hanging client releases at once are one accident.
            Map<Object, Set<Long>> seconds = overlong.holds().stream()
                    .filter(HoldRecord::isReleased)
                    .collect(Collectors.groupingBy(
                            holder,
                            Collectors.mapping(
                                    hold -> TimeUnit.NANOSECONDS.toSeconds(hold.untilNanos()), Collectors.toSet())));
            Map<Object, Double> longShares = longShares();
            int most = seconds.values().stream().mapToInt(Set::size).max().orElse(0);
            int minOccasional = Math.max(MIN_OCCASIONAL_HOLDS, most / FACTOR);
            return seconds.entrySet().stream()
                    .filter(each -> each.getValue().size()
                            >= (longShares.getOrDefault(each.getKey(), 1.0) >= 0.5 ? MIN_HOLDS : minOccasional))
                    .map(Map.Entry::getKey)
                    .collect(Collectors.toSet());
        }

        private Map<Object, Double> longShares() {
            return released.stream()
                    .collect(Collectors.groupingBy(holder, Collectors.averagingInt(hold -> isLong(hold) ? 1 : 0)));
        }

        Optional<Culprits> mostCharged(long nowNanos) {
            return overlong.by(holder).stream()
                    .findFirst()
                    .map(most -> Set.of(most.of()))
                    .flatMap(suspect -> blame(suspect, ofOthers(suspect), false)
                            .filter(found -> isNoSharedStall(found, suspect, nowNanos)));
        }

        /** When something that all hosts depend on stalls, it prolongs one hold, of whichever host has the key then. */
        private boolean isNoSharedStall(Culprits found, Set<Object> suspect, long nowNanos) {
            HoldRecord worst =
                    Collections.max(found.charges().holds(), Comparator.comparingLong(HoldRecord::chargeNanos));
            List<HoldRecord> ofOthers = ofOthers(suspect);
            if (ofOthers.isEmpty()) {
                return worst.isRunning() && found.charges().shareOf(HoldRecord::isRunning) >= Charges.MOST;
            }
            // Only the sample of the charged holds reaches back to an earlier burst.
            List<HoldRecord> charged = source.chargesSince(nowNanos - Bursts.LONGEST_PAUSE_NANOS)
                    .where(hold -> hold.isReleased() && !suspect.contains(holder.apply(hold)))
                    .holds();
            return found.count() > (worst.isReleased() ? 1 : 0)
                    && Stream.of(ofOthers, charged)
                            .allMatch(holds -> found.count()
                                    > holds.stream()
                                            .filter(hold -> FACTOR * hold.heldNanos() > worst.heldNanos())
                                            .count());
        }

        private Optional<Culprits> blame(Set<Object> suspects, List<HoldRecord> ofOthers, boolean areOftenSlow) {
            Predicate<HoldRecord> isTheirs = hold -> suspects.contains(holder.apply(hold));
            Charges theirs = overlong.where(isTheirs);
            if (theirs.totalNanos() < Charges.MOST * all.totalNanos()) {
                return Optional.empty();
            }
            return Optional.of(new Culprits(
                    theirs,
                    all.shareOf(isTheirs),
                    HoldRecord.medianNanos(theirs.holds()),
                    (int) ofOthers.stream().map(holder).distinct().count(),
                    HoldRecord.medianNanos(ofOthers),
                    areOftenSlow));
        }

        private List<HoldRecord> ofOthers(Set<Object> suspects) {
            return released.stream()
                    .filter(hold -> !suspects.contains(holder.apply(hold)))
                    .toList();
        }
    }

    private int count() {
        return charges.holds().size();
    }
}
