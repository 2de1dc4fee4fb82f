package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Fleet;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Takes several keys in one request, as a transfer takes its accounts or an order takes its articles. */
final class KeySetApplication extends MutexApplication {
    private final int largestSet;

    private KeySetApplication(World world, Dice dice, int keyCount, int largestSet, double perSecond) {
        super(
                world,
                dice,
                new Platform(WireVersion.V0_4, dice.oneOf(Fleet.PROCESSES)),
                keyCount,
                Math.min(dice.scale(0.02, 0.8), 0.15 * keyCount / largestSet / perSecond),
                perSecond);
        this.largestSet = largestSet;
    }

    static KeySetApplication among(int keyCount, World world, Dice dice) {
        int largestSet = Math.min(keyCount / 2, dice.oneOf(2, 2, 3, 4, 8));
        return new KeySetApplication(world, dice, keyCount, largestSet, dice.scale(0.5, 5));
    }

    @Override
    void acquire(Instance instance, String key, Consumer<Hold> granted, Runnable failed) {
        List<Key> wanted = Stream.iterate(key, _ -> keys.get())
                .distinct()
                .limit(dice.count(2, largestSet))
                .map(Key::of)
                .toList();
        instance.take(KeySet.sorted(wanted), waitSeconds, leaseSeconds, granted, failed);
    }

    @Override
    String describe() {
        return super.describe() + ", sets of up to " + largestSet;
    }
}
