package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Locale;

/** One process leads for most of a long lease and then stands again. The others wait or poll. */
final class LeaderApplication extends Application {
    private final String key;
    private final int leaseSeconds;
    private final int waitSeconds;
    private final double pauseSeconds;
    private final double termSeconds;

    LeaderApplication(World world, Dice dice, int wantedLeaseSeconds) {
        super(KeyUse.LEADER, world, dice);
        key = world.names().any();
        leaseSeconds = lease(wantedLeaseSeconds);
        waitSeconds = dice.oneOf(0, 0, 0, 30, leaseSeconds, leaseSeconds, leaseSeconds);
        pauseSeconds = waitSeconds == 0 ? dice.oneOf(1, 2, 5, 10) : 0.1;
        termSeconds = leaseSeconds * dice.between(0.6, 0.9);
    }

    void killLeader() {
        instances.stream()
                .filter(instance -> !instance.holds().isEmpty())
                .findFirst()
                .ifPresentOrElse(
                        leader -> {
                            boolean restarts = dice.chance(0.5);
                            world.note("the process %s", restarts ? "returns as a standby" : "stays away");
                            crash(leader, restarts);
                        },
                        () -> world.after(1, this::killLeader));
    }

    @Override
    void run(Instance instance) {
        instance.next(dice.between(0.1, 5), () -> stand(instance));
    }

    private void stand(Instance instance) {
        Runnable again = () -> instance.next(pauseSeconds, () -> stand(instance));
        instance.take(key, waitSeconds, leaseSeconds, hold -> instance.releaseAfter(termSeconds, hold, again), again);
    }

    @Override
    void shutDown(Instance instance) {
        instance.holds().stream()
                .findFirst()
                .ifPresentOrElse(hold -> instance.releaseAfter(0, hold, instance::exit), instance::exit);
    }

    @Override
    String describe() {
        return String.format(
                Locale.ROOT,
                "%s, term %.0f s, lease %d s, wait %d s, pause %.1f s",
                key,
                termSeconds,
                leaseSeconds,
                waitSeconds,
                pauseSeconds);
    }
}
