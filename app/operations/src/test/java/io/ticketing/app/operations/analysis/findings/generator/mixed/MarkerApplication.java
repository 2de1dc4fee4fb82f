package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Locale;
import java.util.function.IntFunction;

/** Takes a new key for each message and never releases it, so that a message that is delivered again is refused. */
final class MarkerApplication extends Application {
    private final IntFunction<String> names;
    private final double perSecond;
    private final double repeatedShare;
    private final int leaseSeconds;
    private int newest;

    MarkerApplication(World world, Dice dice) {
        super(KeyUse.MARKER, world, dice);
        names = world.names().pattern();
        perSecond = dice.scale(0.1, 4);
        repeatedShare = dice.scale(0.01, 0.4);
        leaseSeconds = lease(20, 60, 300, 3_600, 3_600);
    }

    @Override
    void run(Instance instance) {
        instance.every(dice.arrivals(instances.size() / perSecond), () -> {
            int message = dice.chance(repeatedShare) ? Math.max(0, newest - (int) dice.scale(0.5, 100)) : ++newest;
            instance.take(names.apply(message), 0, leaseSeconds, instance::leave, () -> {});
        });
    }

    @Override
    String describe() {
        return String.format(
                Locale.ROOT,
                "%s, %.2f/s, %.0f %% repeated, lease %d s",
                names.apply(0),
                perSecond,
                100 * repeatedShare,
                leaseSeconds);
    }
}
