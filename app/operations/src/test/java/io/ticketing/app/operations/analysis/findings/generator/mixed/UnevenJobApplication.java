package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.settings.names.KeyUse;

/** A scheduled job that now and then has a backlog, and then runs for minutes. The other processes skip their rounds. */
final class UnevenJobApplication extends Application {
    private static final int LEASE_SECONDS = 250;
    private static final double LONG_RUN_EVERY_SECONDS = 3_600;

    private final String key;
    private final int periodSeconds;

    UnevenJobApplication(World world, Dice dice) {
        super(KeyUse.JOB, world, dice);
        key = world.names().any();
        periodSeconds = dice.oneOf(10, 15, 30, 60);
    }

    @Override
    void run(Instance instance) {
        double skewSeconds = dice.between(0.01, 0.4);
        instance.every(() -> periodSeconds - world.nowSeconds() % periodSeconds + skewSeconds, () -> {
            if (instance.holds().isEmpty()) {
                instance.take(
                        key, 0, LEASE_SECONDS, hold -> instance.releaseAfter(runSeconds(), hold, () -> {}), () -> {});
            }
        });
    }

    private double runSeconds() {
        return dice.chance(periodSeconds / LONG_RUN_EVERY_SECONDS) ? dice.between(60, 220) : dice.between(1, 6);
    }

    @Override
    String describe() {
        return key + ", every " + periodSeconds + " s, with a long run about once an hour";
    }
}
