package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Never waits in the server's queue, but tries again after a pause until it gives up, as code written for Redis or a
 * database does. As a semaphore, it tries all its keys in each round and is content with any of them.
 */
final class PollingApplication extends MutexApplication {
    private final boolean isSemaphore;
    private final boolean startsAtRandomSlot;
    private final double pauseSeconds;

    private PollingApplication(
            World world, Dice dice, boolean isSemaphore, int keyCount, double holdSeconds, double perSecond) {
        super(world, dice, keyCount, holdSeconds, perSecond);
        this.isSemaphore = isSemaphore;
        startsAtRandomSlot = dice.chance(0.5);
        waitSeconds = Math.max(dice.oneOf(2, 3, 5, 10, 30), (int) Math.ceil(10 * holdSeconds));
        pauseSeconds = Math.clamp(waitSeconds / dice.between(10, 30), 0.1, 1);
    }

    static PollingApplication mutex(World world, Dice dice) {
        int keys = dice.oneOf(1, 1, 1, 2, 4, 8);
        double perSecond = dice.scale(0.4, 3);
        double holdSeconds = Math.min(dice.scale(0.05, 0.8), 0.25 * keys / perSecond);
        return new PollingApplication(world, dice, false, keys, holdSeconds, perSecond);
    }

    static PollingApplication semaphore(World world, Dice dice) {
        int slots = dice.oneOf(2, 3, 4, 4, 5, 8);
        double holdSeconds = dice.scale(0.5, 3);
        double perSecond = Math.min(2.5, dice.between(0.2, 0.5) * slots / holdSeconds);
        return new PollingApplication(world, dice, true, slots, holdSeconds, perSecond);
    }

    @Override
    void acquire(Instance instance, String key, Consumer<Hold> granted, Runnable failed) {
        instance.poll(
                isSemaphore ? slots() : List.of(Key.of(key)),
                () -> pauseSeconds * dice.between(0.8, 1.2),
                waitSeconds,
                leaseSeconds,
                granted,
                failed);
    }

    private List<Key> slots() {
        int first = startsAtRandomSlot ? dice.count(0, keyCount - 1) : 0;
        return IntStream.range(first, first + keyCount)
                .mapToObj(slot -> Key.of(names.apply(slot % keyCount)))
                .toList();
    }

    /** Whoever chose to poll accepts that a caller sleeps a few times. */
    @Override
    double patienceSeconds() {
        return super.patienceSeconds() + 3 * pauseSeconds;
    }

    @Override
    String describe() {
        return super.describe()
                + String.format(Locale.ROOT, ", %s polled every %.1f s", isSemaphore ? "slots" : "keys", pauseSeconds);
    }
}
