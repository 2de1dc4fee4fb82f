package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Setup;
import io.ticketing.app.operations.analysis.findings.generator.Story;
import io.ticketing.app.operations.analysis.findings.generator.World;

/**
 * Twelve applications that go through the ordinary events of a working day. Nothing in this script needs a person, so
 * every page is needless.
 */
final class HealthyHours implements Story {
    private static final double HOUR = 3_600;

    private final double seconds;

    HealthyHours(double seconds) {
        this.seconds = seconds;
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        // Five nodes take longer to simulate, and are no different for the clients.
        return (drawn.nodes() == 3 ? drawn : drawn.asSingleServer(true))
                .withoutBackground()
                .withoutFailover();
    }

    @Override
    public void play(World world, Dice dice) {
        Mix mix = new Mix(world, dice);
        addApplications(mix);
        for (Application application : mix.applications) {
            application.start();
            if (dice.chance(0.5)) {
                application.deployAfter(dice.between(60, seconds - 60));
            }
        }
        world.after(dice.between(60, seconds - 60), world::failOver);
        world.endAfter(seconds);
    }

    static void addApplications(Mix mix) {
        World world = mix.world;
        Dice dice = mix.dice;
        mix.mutex((int) dice.scale(100, 50_000), dice.scale(0.1, 1));
        addPodsThatAreKilled(mix);
        addHeavyTail(mix);
        MutexApplication writers = mix.mutex(1, dice.scale(0.02, 0.1), dice.scale(0.2, 1));
        writers.threads = 1;
        writers.compactRegularly();
        slowToOneASecond(mix.tenants());
        slowToOneASecond(mix.nested());
        slowToOneASecond(mix.polledMutex());
        slowToOneASecond(mix.semaphore());
        mix.add(new LeaderApplication(world, dice, dice.oneOf(60, 120, 600, 3_600)));
        mix.add(new RenewingLeaderApplication(world, dice, dice.oneOf(10, 15, 30, 60)));
        mix.add(new MarkerApplication(world, dice));
        mix.add(new UnevenJobApplication(world, dice));
    }

    private static void addPodsThatAreKilled(Mix mix) {
        MutexApplication pods = mix.mutex(mix.dice.oneOf(1, 2, 8), mix.dice.scale(0.4, 1.5));
        pods.leaseSeconds = pods.lease(15, 30, 60);
        mix.world.every(() -> mix.dice.between(0.2, 2) * HOUR, () -> pods.once(MutexApplication.Fate.RESTARTED));
    }

    private static void addHeavyTail(Mix mix) {
        MutexApplication tailed =
                mix.mutex(mix.dice.oneOf(1, 4, 20), mix.dice.scale(0.02, 0.1), mix.dice.scale(0.4, 1.5));
        tailed.extraSeconds = _ -> mix.dice.chance(0.005) ? mix.dice.scale(0.5, 15) : 0;
    }

    /** Hours at the full rate would cost too much. */
    private static void slowToOneASecond(MutexApplication application) {
        application.loadFactor = Math.min(1, 1 / application.perSecond);
    }
}
