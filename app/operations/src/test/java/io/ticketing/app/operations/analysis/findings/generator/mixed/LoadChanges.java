package io.ticketing.app.operations.analysis.findings.generator.mixed;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Prepares the {@linkplain Disturbance disturbances} in which every holder keeps working, but the load no longer fits. */
final class LoadChanges {
    /** Slow work stays well within the shortest lease, so that it does not become an overrun as well. */
    static final double MAX_EXTRA_SECONDS = 12;

    private LoadChanges() {}

    static Runnable slowClient(Mix mix) {
        MutexApplication victim = mix.narrowMutex();
        return () -> slowFirstProcess(victim);
    }

    static Runnable innerSlowClient(Mix mix) {
        NestedApplication victim = mix.nested();
        return () -> {
            victim.blameInnerKeys();
            slowFirstProcess(victim);
        };
    }

    static Runnable slowdown(Mix mix) {
        return slowAll(Stream.generate(() -> spreadMutex(mix))
                .limit(mix.dice.count(1, 3))
                .toList());
    }

    static Runnable polledSlowdown(Mix mix) {
        return slowAll(List.of(mix.polledMutex()));
    }

    static Runnable slowSlots(Mix mix) {
        return slowAll(List.of(mix.semaphore()));
    }

    static Runnable slowTenant(Mix mix) {
        TenantApplication victim = mix.tenants();
        return () -> victim.slowOneTenant(mix.dice.scale(0.7, 4));
    }

    static Runnable busyTenant(Mix mix) {
        TenantApplication victim = mix.tenants();
        return () -> victim.floodOneTenant(mix.dice.between(1, 2));
    }

    static Runnable drift(Mix mix) {
        MutexApplication victim = spreadMutex(mix);
        return () -> {
            double began = mix.world.nowSeconds();
            double extra = slowness(victim, 2);
            victim.extraSeconds =
                    _ -> extra * Math.min(1, (mix.world.nowSeconds() - began) / MixedStory.DISTURBED_SECONDS);
        };
    }

    /** Something that all holders depend on stops for a part of each period. */
    static Runnable stalls(Mix mix) {
        MutexApplication victim = mix.narrowMutex();
        return () -> {
            double period = mix.dice.between(10, 25);
            double stall = period * mix.dice.between(0.25, 0.6);
            mix.world.note("%.0f s in every %.0f s", stall, period);
            victim.extraSeconds = _ -> Math.max(0, stall - mix.world.nowSeconds() % period);
        };
    }

    /** Most holds stay as they were, but a few on every client become very long. */
    static Runnable heavyTail(Mix mix) {
        MutexApplication victim = mix.narrowMutex();
        return () -> {
            int oneIn = mix.dice.count(5, 20);
            mix.world.note("one hold in %d", oneIn);
            double extra = slowness(victim, oneIn);
            victim.extraSeconds = _ -> mix.dice.chance(1.0 / oneIn) ? extra * mix.dice.between(0.5, 1.5) : 0;
        };
    }

    static Runnable hotKey(Mix mix) {
        MutexApplication victim = wideMutex(mix, mix.dice.between(1.5, 3));
        Supplier<String> usual = victim.keys;
        return () -> victim.keys = () -> mix.dice.chance(0.7) ? victim.names.apply(0) : usual.get();
    }

    static Runnable shrinkingKeySpace(Mix mix) {
        int left = mix.dice.count(3, 8);
        MutexApplication victim = wideMutex(mix, left * mix.dice.between(1, 1.8));
        return () -> {
            mix.world.note("%d keys are left", left);
            victim.keys = () -> victim.names.apply(mix.dice.count(0, left - 1));
        };
    }

    static Runnable shortenedWaits(Mix mix) {
        int keys = mix.dice.count(8, 40);
        double holdSeconds = mix.dice.between(2, 5);
        MutexApplication victim = mix.mutex(keys, holdSeconds, mix.dice.between(0.35, 0.55) * keys / holdSeconds);
        victim.threads = 0;
        return () -> victim.waitSeconds = 1;
    }

    static Runnable risingLoad(Mix mix) {
        int keys = mix.dice.count(8, 20);
        MutexApplication victim = mix.mutex(keys, mix.dice.between(0.8, 2), keys * mix.dice.between(0.05, 0.12));
        victim.threads = 0;
        return () -> {
            double factor = mix.dice.between(1.1, 1.8) / victim.utilisation();
            double rampSeconds = mix.dice.scale(1, 60);
            mix.world.note("%.1f times the load within %.0f s", factor, rampSeconds);
            mix.world.every(
                    () -> 1, () -> victim.loadFactor = Math.min(factor, victim.loadFactor + factor / rampSeconds));
        };
    }

    private static void slowFirstProcess(MutexApplication victim) {
        double extra = slowness(victim, victim.instances.size());
        victim.extraSeconds = hold -> hold.holder.slot == 0 ? extra * victim.dice.between(0.7, 1.3) : 0;
    }

    private static Runnable slowAll(List<MutexApplication> victims) {
        return () -> {
            double extra = slowness(victims.getFirst(), 1);
            victims.forEach(victim -> victim.extraSeconds = _ -> extra * victim.dice.between(0.7, 1.3));
        };
    }

    private static MutexApplication spreadMutex(Mix mix) {
        return mix.mutex((int) mix.dice.scale(1, 60), mix.dice.scale(1, 8));
    }

    /** Adds a mutex with many keys, of which this many are held at an average moment. */
    private static MutexApplication wideMutex(Mix mix, double heldKeys) {
        double perSecond = mix.dice.between(4, 10);
        MutexApplication victim = mix.mutex((int) mix.dice.scale(100, 10_000), heldKeys / perSecond, perSecond);
        victim.threads = mix.dice.oneOf(0, 0, 32);
        return victim;
    }

    /** Picks a delay that takes the keys near or past saturation if one in so many holds has it. */
    private static double slowness(MutexApplication victim, int oneIn) {
        double saturatingSeconds = oneIn * victim.keyCount / victim.perSecond;
        double extra = Math.min(MAX_EXTRA_SECONDS, saturatingSeconds * victim.dice.scale(0.7, 4));
        victim.world.note("%.1f s longer", extra);
        return extra;
    }
}
