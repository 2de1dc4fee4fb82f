package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Setup;
import io.ticketing.app.operations.analysis.findings.generator.Story;
import io.ticketing.app.operations.analysis.findings.generator.World;
import java.util.ArrayList;
import java.util.List;

/**
 * Plays one mixed run, and keeps what really happened in it. A healthy run also prepares a disturbance but never starts
 * it, so that the applications alone do not tell the two apart.
 */
public final class MixedStory implements Story {
    static final int DISTURBED_SECONDS = 170;

    final List<Application> applications = new ArrayList<>();
    final List<Trouble> troubles = new ArrayList<>();
    final Plan plan;
    Outage outage = Outage.NONE;
    double calmUntilSeconds = Double.POSITIVE_INFINITY;
    int seconds;
    private final List<Hold> inherited = new ArrayList<>();
    private boolean failsOver;

    public MixedStory(long seed) {
        plan = Plan.of(seed);
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        if (plan.hasOutage()) {
            return (drawn.nodes() > 1 ? drawn : drawn.asSingleServer(true))
                    .withoutBackground()
                    .withoutFailover();
        }
        failsOver = drawn.hasFailover() && dice.chance(0.6);
        // A cluster takes longer to simulate, and differs for clients only when it fails over.
        return (failsOver ? drawn : drawn.asSingleServer(drawn.keepsLocks()))
                .withoutBackground()
                .withoutFailover();
    }

    @Override
    public void play(World world, Dice dice) {
        Mix mix = new Mix(world, dice);
        int onsetSeconds = dice.count(130, 190);
        for (Disturbance disturbance : plan.prepared()) {
            prepare(disturbance, mix, onsetSeconds);
            seconds = onsetSeconds + DISTURBED_SECONDS;
            onsetSeconds += dice.count(0, 30);
        }
        if (plan.hasOutage()) {
            outage = new Outage(troubles.getLast().onsetSeconds() + dice.count(20, 100), dice.count(10, 60));
            seconds += outage.recovered() - outage.from();
            world.after(outage.from(), () -> {
                noteInheritedHolds();
                world.note("an outage of %d s", outage.seconds());
                world.interrupt(outage.seconds());
            });
        }
        world.endAfter(seconds);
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
                noteInheritedHolds();
                world.failOver();
            });
        }
    }

    private void prepare(Disturbance disturbance, Mix mix, int onsetSeconds) {
        int earlier = mix.applications.size();
        Runnable disturb = disturbance.prepare(mix);
        if (!plan.isHealthy()) {
            List<Application> victims = mix.applications.stream().skip(earlier).toList();
            troubles.add(new Trouble(disturbance, victims, onsetSeconds));
            calmUntilSeconds = Math.min(calmUntilSeconds, onsetSeconds);
            mix.world.after(onsetSeconds, () -> {
                mix.world.note("%s at %d s", disturbance, onsetSeconds);
                disturb.run();
            });
        }
    }

    private void noteInheritedHolds() {
        applications.forEach(each -> each.instances.forEach(instance -> inherited.addAll(instance.holds())));
    }

    boolean hasDeathWithoutEvidence(Trouble trouble) {
        return trouble.disturbance() == Disturbance.DEAD_LEADER
                && trouble.victims().stream()
                        .flatMap(victim -> victim.log.holdsByToken().values().stream())
                        .anyMatch(hold -> hold.abandoned < seconds && inherited.contains(hold));
    }
}
