package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Takes a key, works and releases it. A disturbance changes the fields that are not final. */
class MutexApplication extends Application {
    final IntFunction<String> names;
    final int keyCount;
    final double holdSeconds;
    final double perSecond;
    Supplier<String> keys;
    int waitSeconds;
    int leaseSeconds;

    /** The threads of each process, or 0 if requests arrive whether or not earlier ones have finished. */
    int threads;

    double loadFactor = 1;
    ToDoubleFunction<Hold> extraSeconds = _ -> 0;
    Function<Instance, List<String>> keysInOrder = _ -> List.of(keys.get());
    Function<Hold, Fate> fate = _ -> Fate.RELEASED;

    private final DoubleSupplier work;
    private double compactionSeconds;

    /** How the work under a lock ends. */
    enum Fate {
        RELEASED,
        HUNG,
        FORGOTTEN,
        KILLED,
        RESTARTED
    }

    MutexApplication(World world, Dice dice, int keyCount, double holdSeconds, double perSecond) {
        this(world, dice, Platform.any(KeyUse.MUTEX, dice), keyCount, holdSeconds, perSecond);
    }

    MutexApplication(World world, Dice dice, Platform platform, int keyCount, double holdSeconds, double perSecond) {
        super(KeyUse.MUTEX, world, dice, platform);
        this.keyCount = keyCount;
        this.holdSeconds = holdSeconds;
        this.perSecond = perSecond;
        names = keyCount == 1
                ? List.of(world.names().any())::get
                : world.names().pattern();
        keys = () -> names.apply(dice.count(0, keyCount - 1));
        waitSeconds = Math.max(dice.oneOf(1, 2, 5, 10, 30, 60, 240), (int) Math.ceil(10 * holdSeconds));
        leaseSeconds = lease(30, 30, 60, 120, 600);
        threads = dice.oneOf(0, 0, 0, 1, 2, 4, 8);
        work = dice.around(holdSeconds);
    }

    /** Adds a regular long hold, which the other requests are willing to wait for. */
    void compactRegularly() {
        compactionSeconds = dice.between(4, 15);
        waitSeconds = 60;
        double periodSeconds = dice.between(40, 90);
        world.every(() -> periodSeconds, () -> {
            Instance first = instances.getFirst();
            first.take(
                    names.apply(0),
                    waitSeconds,
                    leaseSeconds,
                    hold -> first.releaseAfter(compactionSeconds, hold, () -> {}),
                    () -> {});
        });
    }

    /** Returns the share of the time for which a key is held while all is well. */
    double utilisation() {
        return perSecond * holdSeconds / keyCount;
    }

    /** Gives the next grant this fate. */
    void once(Fate next) {
        fate = _ -> {
            fate = _ -> Fate.RELEASED;
            return next;
        };
    }

    @Override
    void run(Instance instance) {
        if (threads == 0) {
            instance.every(this::pause, () -> lock(instance, keysInOrder.apply(instance), () -> {}));
        }
        for (int i = 0; i < threads; i++) {
            loop(instance);
        }
    }

    private void loop(Instance instance) {
        instance.next(threads * pause(), () -> lock(instance, keysInOrder.apply(instance), () -> loop(instance)));
    }

    private double pause() {
        return dice.arrivals(instances.size() / (perSecond * loadFactor)).getAsDouble();
    }

    private void lock(Instance instance, List<String> wanted, Runnable done) {
        acquire(
                instance,
                wanted.getFirst(),
                hold -> {
                    Runnable finish = () -> finish(hold, done);
                    List<String> rest = wanted.subList(1, wanted.size());
                    instance.program.after(
                            work.getAsDouble() + extraSeconds.applyAsDouble(hold),
                            rest.isEmpty() ? finish : () -> lock(instance, rest, finish));
                },
                done);
    }

    void acquire(Instance instance, String key, Consumer<Hold> granted, Runnable failed) {
        instance.take(key, waitSeconds, leaseSeconds, granted, failed);
    }

    private void finish(Hold hold, Runnable done) {
        switch (fate.apply(hold)) {
            case RELEASED -> hold.holder.releaseAfter(0, hold, done);
            case HUNG -> hold.abandoned = world.nowSeconds();
            case FORGOTTEN -> {
                hold.holder.abandon(hold);
                done.run();
            }
            case KILLED -> crash(hold.holder, false);
            case RESTARTED -> crash(hold.holder, true);
        }
    }

    @Override
    double patienceSeconds() {
        return Math.max(1, 10 * holdSeconds) + compactionSeconds;
    }

    @Override
    String describe() {
        return String.format(
                Locale.ROOT,
                "%s (%d keys), %.2f/s, hold %.3f s%s, wait %d s, lease %d s, %s",
                names.apply(0),
                keyCount,
                perSecond,
                holdSeconds,
                compactionSeconds > 0 ? " or " + Math.round(compactionSeconds) + " s" : "",
                waitSeconds,
                leaseSeconds,
                threads == 0 ? "open loop" : threads + " threads each");
    }
}
