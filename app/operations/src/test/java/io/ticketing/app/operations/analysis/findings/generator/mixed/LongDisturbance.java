package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Setup;
import io.ticketing.app.operations.analysis.findings.generator.Story;
import io.ticketing.app.operations.analysis.findings.generator.World;
import java.util.ArrayList;
import java.util.List;

/** Plays a disturbance for many minutes, repairs what a person could repair, and goes on until a page should have ended. */
final class LongDisturbance implements Story {
    private static final int AFTERMATH_SECONDS = 600;

    final Disturbance disturbance;
    final List<Application> victims = new ArrayList<>();
    int onsetSeconds;
    int seconds;

    /** The seeds go through the disturbances in turn. */
    LongDisturbance(long seed) {
        Disturbance[] all = Disturbance.values();
        disturbance = all[Math.floorMod(seed, all.length)];
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        return drawn.asSingleServer(true).withoutBackground().withoutFailover();
    }

    @Override
    public void play(World world, Dice dice) {
        Mix mix = new Mix(world, dice);
        Runnable disturb = disturbance.prepare(mix);
        victims.addAll(mix.applications);
        mix.mutex((int) dice.scale(1, 1_000), dice.scale(0.1, 0.5));
        mix.add(new JobApplication(world, dice, dice.scale(0.5, 60), true));
        mix.applications.forEach(Application::start);

        onsetSeconds = dice.count(240, 480);
        int repairSeconds = onsetSeconds + dice.count(420, 720);
        seconds = repairSeconds + AFTERMATH_SECONDS;
        victims.forEach(victim -> world.after(repairSeconds, repairOf(victim)));
        world.after(onsetSeconds, disturb);
        world.note("%s from %d s to %d s", disturbance, onsetSeconds, repairSeconds);
        world.endAfter(seconds);
    }

    /** Returns the action that restores an application's behaviour. Abandoned locks stay until their leases end. */
    private static Runnable repairOf(Application victim) {
        if (!(victim instanceof MutexApplication mutex)) {
            return () -> {};
        }
        var keys = mutex.keys;
        var keysInOrder = mutex.keysInOrder;
        var extraSeconds = mutex.extraSeconds;
        var fate = mutex.fate;
        int waitSeconds = mutex.waitSeconds;
        return () -> {
            mutex.keys = keys;
            mutex.keysInOrder = keysInOrder;
            mutex.extraSeconds = extraSeconds;
            mutex.fate = fate;
            mutex.waitSeconds = waitSeconds;
            mutex.loadFactor = 1;
        };
    }
}
