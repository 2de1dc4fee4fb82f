package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Locale;

/** All processes ask for one mutex at about the same time. The first migrates a schema, and the rest find nothing to do. */
final class MigrationApplication extends Application {
    private final String key;
    private final double startSeconds;
    private final double workSeconds;
    private final int leaseSeconds;
    private boolean hasBegun;

    MigrationApplication(World world, Dice dice) {
        super(KeyUse.MUTEX, world, dice);
        key = world.names().any();
        startSeconds = dice.between(5, 220);
        workSeconds = dice.between(15, 90);
        leaseSeconds = lease(300, 900);
    }

    @Override
    void run(Instance instance) {
        instance.next(
                Math.max(0, startSeconds - world.nowSeconds()) + dice.between(0, 5),
                () -> instance.take(key, 600, leaseSeconds, this::migrate, () -> {}));
    }

    private void migrate(Hold hold) {
        hold.holder.releaseAfter(hasBegun ? 0.2 : workSeconds, hold, () -> {});
        hasBegun = true;
    }

    @Override
    double patienceSeconds() {
        return 2 * workSeconds;
    }

    @Override
    String describe() {
        return String.format(
                Locale.ROOT,
                "%s, a migration of %.0f s at %.0f s, lease %d s",
                key,
                workSeconds,
                startSeconds,
                leaseSeconds);
    }
}
