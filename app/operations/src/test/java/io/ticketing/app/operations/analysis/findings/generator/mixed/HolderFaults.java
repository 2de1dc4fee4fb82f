package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.mixed.MutexApplication.Fate;
import java.util.List;

/** Prepares the {@linkplain Disturbance disturbances} in which holders stop working under their locks. */
final class HolderFaults {
    private HolderFaults() {}

    static Runnable hang(Mix mix) {
        return hangOnce(mix.narrowMutex());
    }

    static Runnable polledHang(Mix mix) {
        return hangOnce(mix.polledMutex());
    }

    static Runnable hungKeySet(Mix mix) {
        return hangOnce(mix.add(KeySetApplication.among((int) mix.dice.scale(6, 40), mix.world, mix.dice)));
    }

    static Runnable innerHang(Mix mix) {
        NestedApplication victim = mix.nested();
        withLongLease(victim);
        return () -> victim.fate = hold -> {
            if (hold.holder.slot != 0) {
                return Fate.RELEASED;
            }
            victim.keysAtFault.add(hold.ticket.keys().first());
            victim.fate = _ -> Fate.RELEASED;
            return Fate.HUNG;
        };
    }

    static Runnable hungRenewingLeader(Mix mix) {
        return mix.add(new RenewingLeaderApplication(mix.world, mix.dice, mix.dice.oneOf(240, 600)))::hang;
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
        return () -> forgetSome(victim);
    }

    static Runnable forgottenSlots(Mix mix) {
        MutexApplication victim = mix.semaphore();
        victim.leaseSeconds = victim.lease(60, 120, 300, 900);
        return () -> forgetSome(victim);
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

    private static Runnable hangOnce(MutexApplication victim) {
        withLongLease(victim);
        return () -> victim.once(Fate.HUNG);
    }

    private static void forgetSome(MutexApplication victim) {
        double share = victim.dice.scale(0.04, 0.4);
        victim.world.note("%.0f %% are forgotten", 100 * share);
        victim.fate = _ -> victim.dice.chance(share) ? Fate.FORGOTTEN : Fate.RELEASED;
    }

    private static MutexApplication withLongLease(MutexApplication victim) {
        victim.leaseSeconds = victim.lease(120, 300, 900, 3_600);
        return victim;
    }
}
