package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.mixed.MutexApplication.Fate;
import java.util.List;

/** Prepares the {@linkplain Disturbance disturbances} in which holders stop working under their locks. */
final class HolderFaults {
    private HolderFaults() {}

    static Runnable hang(Mix mix) {
        MutexApplication victim = withLongLease(mix.narrowMutex());
        return () -> victim.once(Fate.HUNG);
    }

    static Runnable crash(Mix mix) {
        MutexApplication victim = withLongLease(mix.narrowMutex());
        return () -> victim.once(mix.dice.chance(0.5) ? Fate.KILLED : Fate.RESTARTED);
    }

    static Runnable hungJob(Mix mix) {
        return mix.add(new JobApplication(mix.world, mix.dice, mix.dice.scale(0.5, 15), true))::hang;
    }

    static Runnable deadLeader(Mix mix) {
        return mix.add(new LeaderApplication(mix.world, mix.dice, mix.dice.oneOf(600, 3_600)))::killLeader;
    }

    static Runnable crashLoop(Mix mix) {
        MutexApplication victim = mix.narrowMutex();
        victim.leaseSeconds = victim.lease(5, 10, 15, 20);
        return () -> victim.fate = hold -> hold.holder.slot == 0 ? Fate.RESTARTED : Fate.RELEASED;
    }

    static Runnable forgottenReleases(Mix mix) {
        MutexApplication victim = mix.narrowMutex();
        victim.leaseSeconds = victim.lease(5, 10, 15, 20);
        return () -> {
            double share = mix.dice.scale(0.04, 0.4);
            mix.world.note("%.0f %% are forgotten", 100 * share);
            victim.fate = _ -> mix.dice.chance(share) ? Fate.FORGOTTEN : Fate.RELEASED;
        };
    }

    static Runnable shortDeadlocks(Mix mix) {
        double holdSeconds = mix.dice.between(0.05, 0.2);
        MutexApplication victim = mix.mutex(2, holdSeconds, mix.dice.between(0.1, 0.2) / holdSeconds);
        victim.waitSeconds = mix.dice.oneOf(2, 3, 5);
        List<String> pair = List.of(victim.names.apply(0), victim.names.apply(1));
        victim.keysInOrder = _ -> pair;
        return () -> victim.keysInOrder = instance -> instance.slot % 2 == 0 ? pair : pair.reversed();
    }

    /** The first process hangs on the innermost key, which the others need directly or through another holder. */
    static Runnable chain(Mix mix) {
        MutexApplication victim = withLongLease(mix.mutex(1, mix.dice.scale(0.01, 0.06), mix.dice.between(1, 4)));
        victim.waitSeconds = mix.dice.oneOf(30, 240, 240);
        String root = victim.names.apply(0);
        String middle = mix.world.names().any();
        String outer = mix.world.names().any();
        List<List<String>> roles =
                List.of(List.of(root), List.of(middle, root), List.of(outer, middle), List.of(outer));
        victim.keysInOrder = instance -> roles.get(Math.min(instance.slot, roles.size() - 1));
        return () -> victim.fate = hold -> hold.holder.slot == 0 ? Fate.HUNG : Fate.RELEASED;
    }

    private static MutexApplication withLongLease(MutexApplication victim) {
        victim.leaseSeconds = victim.lease(120, 300, 900, 3_600);
        return victim;
    }
}
