package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientControl;
import io.ticketing.app.drills.faults.clients.ClientEvent;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Gives each pattern in regular use the faults that fit it. The patterns take turns, because the time is limited. */
final class PatternRounds {
    /** The time for all patterns with the default number of stalls. It grows with that number. */
    private static final Duration TIME = Duration.ofMinutes(5);

    private static final int MAX_PATTERNS = 20;

    private final FaultPlan plan;
    private final ClientControl clients;
    private final Playback playback;
    private final PatternUses uses;
    private final Map<KeyPattern, PatternFaults> byPattern = new HashMap<>();

    /** Plays one fault to its end, and returns false if further faults would show nothing. */
    @FunctionalInterface
    interface Player {
        boolean play(PlannedFault fault) throws IOException, InterruptedException;
    }

    PatternRounds(FaultPlan plan, ClientControl clients, Playback playback, PatternUses uses) {
        this.plan = plan;
        this.clients = clients;
        this.playback = playback;
        this.uses = uses;
    }

    /**
     * Plays faults until no pattern is owed any, or the time is up.
     *
     * @param patience how long a fault waits for keys that never rest
     */
    void play(Player player, Supplier<Duration> patience) throws IOException, InterruptedException {
        long endNanos = playback.nanos()
                + TIME.toNanos() * Math.max(plan.stalls(), FaultPlan.DEFAULT_STALLS) / FaultPlan.DEFAULT_STALLS;
        for (Optional<PatternUse> due = nextDue();
                due.isPresent() && playback.nanos() - endNanos < 0;
                due = nextDue()) {
            PatternUse use = due.get();
            PatternFaults faults = Objects.requireNonNull(byPattern.get(use.pattern()));
            long startNanos = playback.nanos();
            if (!player.play(faults.next(use, patience.get().plus(use.longestIdle())))) {
                return;
            }
            ClientActivity activity = clients.activity();
            InjectedFault last = activity.faults().getLast();
            faults.played(
                    last,
                    use.isInUseSince(startNanos, activity),
                    PatternCoverage.overlapOf(last, use, activity).isPresent());
        }
    }

    private Optional<PatternUse> nextDue() {
        ClientActivity activity = clients.activity();
        Map<PatternUse, PatternFaults> owed = new LinkedHashMap<>();
        for (PatternUse use : uses.refresh().stream()
                .filter(PatternUse::isRegular)
                .limit(MAX_PATTERNS)
                .toList()) {
            PatternFaults faults = byPattern.computeIfAbsent(use.pattern(), _ -> new PatternFaults(use, plan.stalls()));
            faults.skip(needless(use, activity));
            if (!faults.isDone()) {
                owed.put(use, faults);
            }
        }
        return owed.entrySet().stream()
                .min(Comparator.comparingInt(each -> each.getValue().turns()))
                .map(Map.Entry::getKey);
    }

    /** Returns the faults that have hit the keys already, and those that their waits or leases rule out. */
    private static Set<ClientFault> needless(PatternUse use, ClientActivity activity) {
        return activity.faults().stream()
                .filter(fault -> fault.hit()
                        ? use.includes(fault.keys())
                        : fault.obstacle().isPresent()
                                && fault.order().event().flatMap(ClientEvent::keys).stream()
                                        .allMatch(use.pattern()::equals))
                .map(InjectedFault::fault)
                .collect(Collectors.toSet());
    }

    /** Returns whether a thorough plan has not given this pattern all the faults that fit it. */
    boolean hasLeftOut(PatternUse use) {
        PatternFaults faults = byPattern.get(use.pattern());
        return plan.isThorough() && use.isRegular() && (faults == null || !faults.isDone());
    }
}
