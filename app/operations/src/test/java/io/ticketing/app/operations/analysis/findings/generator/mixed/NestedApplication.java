package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Fleet;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Web hosts with many threads take an outer key, such as an organisation, and then one of the application's own keys,
 * such as a row. The first host runs reports, which take only the inner keys.
 */
final class NestedApplication extends MutexApplication {
    private final IntFunction<String> outerNames;
    private final int outerCount;

    private NestedApplication(World world, Dice dice, int innerCount, int outerCount, double perSecond) {
        super(
                world,
                dice,
                new Platform(dice.oneOf(List.of(WireVersion.values())), Fleet.OWN_HOSTS),
                innerCount,
                Math.min(dice.scale(0.02, 0.2), 0.1 * Math.min(innerCount, outerCount) / perSecond),
                perSecond);
        this.outerCount = outerCount;
        outerNames = world.names().pattern();
        threads = dice.oneOf(0, 16, 32, 64);
        // The outer lease has to cover the wait for the inner key.
        waitSeconds = dice.oneOf(2, 3, 5, 10, 30);
        leaseSeconds = lease(60, 120, 600);
        keysInOrder = instance -> instance.slot == 0
                ? List.of(keys.get())
                : List.of(outerNames.apply(dice.count(0, outerCount - 1)), keys.get());
    }

    static NestedApplication of(World world, Dice dice) {
        return new NestedApplication(world, dice, (int) dice.scale(2, 16), (int) dice.scale(3, 40), dice.scale(2, 8));
    }

    void blameInnerKeys() {
        IntStream.range(0, keyCount).forEach(number -> keysAtFault.add(Key.of(names.apply(number))));
    }

    /** An outer hold includes an inner one, and so takes twice as long. */
    @Override
    double patienceSeconds() {
        return Math.max(super.patienceSeconds(), 20 * holdSeconds);
    }

    @Override
    String describe() {
        return super.describe() + ", within " + outerNames.apply(0) + " (" + outerCount + " keys)";
    }
}
