package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** A single server restarts, either with its locks on disk or at a moment when no lock is held. */
final class HarmlessRestartStory implements Story {
    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        Setup calm = drawn.withoutFailover();
        return dice.chance(0.5)
                ? calm.asSingleServer(true)
                : calm.asSingleServer(false).withoutBackground();
    }

    @Override
    public void play(World world, Dice dice) {
        boolean keepsLocks = world.setup().keepsLocks();
        world.note("keeps locks: %b", keepsLocks);
        Job job = new Job(
                world.names().fresh(), 10, 120, dice.around(keepsLocks ? dice.scale(0.5, 30) : 0.3), dice.arrivals(1));
        List<Program> workers = world.workers(dice.count(1, 20), Fleet.ANY);
        AtomicBoolean isDrained = new AtomicBoolean();
        workers.forEach(worker -> worker.repeatWhile(() -> !isDrained.get(), job));
        world.afterWarmUp(() -> {
            isDrained.set(!keepsLocks);
            world.after(3, world::failOver);
            world.after(10, () -> workers.forEach(worker -> worker.repeatWhile(isDrained::get, job)));
        });
    }
}
