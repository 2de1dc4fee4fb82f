package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Setup;
import io.ticketing.app.operations.analysis.findings.generator.Story;
import io.ticketing.app.operations.analysis.findings.generator.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plays one mixed run, and keeps what really happened in it. A healthy run also prepares a disturbance but never starts
 * it, so that the applications alone do not tell the two apart.
 */
final class MixedStory implements Story {
    static final int DISTURBED_SECONDS = 170;

    final List<Application> applications = new ArrayList<>();
    final List<Application> victims = new ArrayList<>();
    Optional<Disturbance> disturbance = Optional.empty();
    double calmUntilSeconds = Double.POSITIVE_INFINITY;
    int seconds;
    private final List<Hold> inherited = new ArrayList<>();
    private boolean failsOver;

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        failsOver = drawn.hasFailover() && dice.chance(0.6);
        // A cluster takes longer to simulate, and differs for clients only when it fails over.
        return (failsOver ? drawn : drawn.asSingleServer(drawn.keepsLocks()))
                .withoutBackground()
                .withoutFailover();
    }

    @Override
    public void play(World world, Dice dice) {
        int onsetSeconds = dice.count(130, 190);
        seconds = onsetSeconds + DISTURBED_SECONDS;
        world.endAfter(seconds);
        Mix mix = new Mix(world, dice);
        Disturbance drawn = dice.oneOf(List.of(Disturbance.values()));
        Runnable disturb = drawn.prepare(mix);
        if (dice.chance(2.0 / 3)) {
            disturbance = Optional.of(drawn);
            calmUntilSeconds = onsetSeconds;
            victims.addAll(mix.applications);
            world.after(onsetSeconds, () -> {
                world.note("%s at %d s", drawn, onsetSeconds);
                disturb.run();
            });
        }
        mix.addBystanders();
        applications.addAll(mix.applications);
        for (Application application : applications) {
            application.start();
            if (dice.chance(0.25)) {
                application.deployAfter(dice.between(20, seconds - 60));
            }
        }
        if (failsOver) {
            world.after(dice.between(10, seconds - 20), () -> {
                victims.forEach(victim -> victim.instances.forEach(instance -> inherited.addAll(instance.holds())));
                world.failOver();
            });
        }
    }

    boolean hasDeathWithoutEvidence() {
        return disturbance.equals(Optional.of(Disturbance.DEAD_LEADER))
                && inherited.stream().anyMatch(hold -> hold.abandoned < seconds);
    }
}
