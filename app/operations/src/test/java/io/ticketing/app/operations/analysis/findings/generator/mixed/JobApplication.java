package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Locale;

/** Every process tries a key on the same schedule, without waiting. The winner runs the job, and the others skip it. */
final class JobApplication extends Application {
    private final String key;
    private final int periodSeconds;
    private final double runSeconds;
    private final boolean releases;
    private final int leaseSeconds;
    private boolean hangsNext;

    JobApplication(World world, Dice dice, double runSeconds, boolean releases) {
        super(KeyUse.JOB, world, dice);
        this.runSeconds = runSeconds;
        this.releases = releases;
        key = world.names().any();
        periodSeconds = dice.oneOf(2, 5, 10, 15, 30);
        leaseSeconds = releases ? lease(240, 600, 1_800) : periodSeconds - 1;
    }

    void hang() {
        hangsNext = true;
    }

    @Override
    void run(Instance instance) {
        double skewSeconds = dice.between(0.01, 0.4);
        instance.every(() -> periodSeconds - world.nowSeconds() % periodSeconds + skewSeconds, () -> {
            if (instance.holds().isEmpty()) {
                instance.take(key, 0, leaseSeconds, this::work, () -> {});
            }
        });
    }

    private void work(Hold hold) {
        if (hangsNext) {
            hangsNext = false;
            hold.abandoned = world.nowSeconds();
        } else if (releases) {
            hold.holder.releaseAfter(runSeconds * dice.between(0.7, 1.3), hold, () -> {});
        } else {
            hold.holder.leave(hold);
        }
    }

    @Override
    double patienceSeconds() {
        return 3 * runSeconds;
    }

    @Override
    String describe() {
        return String.format(
                Locale.ROOT,
                "%s, every %d s, %s, lease %d s",
                key,
                periodSeconds,
                releases ? String.format(Locale.ROOT, "runs %.1f s", runSeconds) : "never released",
                leaseSeconds);
    }
}
