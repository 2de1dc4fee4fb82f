package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Locale;

/** The leader keeps its key by queuing its next acquire and then releasing. Standbys only try, so they never get between. */
final class RenewingLeaderApplication extends Application {
    /** The release follows the acquire this much later, so that the acquire is in the queue by then. */
    private static final double HANDOVER_SECONDS = 0.05;

    private final String key;
    private final int leaseSeconds;
    private final double renewSeconds;
    private final int pauseSeconds;
    private boolean hangsNext;

    RenewingLeaderApplication(World world, Dice dice, int wantedLeaseSeconds) {
        super(KeyUse.LEADER, world, dice);
        key = world.names().any();
        leaseSeconds = lease(wantedLeaseSeconds);
        renewSeconds = Math.min(leaseSeconds * dice.between(0.2, 0.67), dice.between(10, 30));
        pauseSeconds = dice.oneOf(1, 2, 2, 5, 10);
    }

    void hang() {
        hangsNext = true;
    }

    @Override
    void run(Instance instance) {
        instance.next(dice.between(0.1, 5), () -> stand(instance, 0));
    }

    private void stand(Instance instance, int waitSeconds) {
        instance.take(
                key,
                waitSeconds,
                leaseSeconds,
                this::lead,
                () -> instance.next(pauseSeconds, () -> stand(instance, 0)));
    }

    private void lead(Hold hold) {
        if (hangsNext) {
            hangsNext = false;
            hold.abandoned = world.nowSeconds();
        } else {
            hold.holder.next(renewSeconds, () -> stand(hold.holder, 5));
            hold.holder.releaseAfter(renewSeconds + HANDOVER_SECONDS, hold, () -> {});
        }
    }

    @Override
    double patienceSeconds() {
        return 3 * renewSeconds;
    }

    @Override
    String describe() {
        return String.format(
                Locale.ROOT,
                "%s, renewed every %.0f s, lease %d s, tried every %d s",
                key,
                renewSeconds,
                leaseSeconds,
                pauseSeconds);
    }
}
