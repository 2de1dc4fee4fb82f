package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.function.Supplier;

/**
 * All instances of a scheduler try to acquire a job's key at each tick. One wins, perhaps always the same one, and the
 * others skip the job.
 */
final class SchedulerStory implements Story {
    @Override
    public void play(World world, Dice dice) {
        List<Program> instances = world.workers(dice.count(2, 10), Fleet.PROCESSES);
        double period = dice.oneOf(1, 2, 5, 10, 30);
        String key = world.names().any();
        Supplier<String> keyOfRound =
                dice.chance(0.7) ? () -> key : world.names().fresh();
        double hold = period * dice.between(0.15, 0.7);
        boolean hasFastClock = dice.chance(0.5);
        world.note("every %.0f s, hold %.1f s, one always wins: %b", period, hold, hasFastClock);
        world.every(() -> period, () -> {
            String wanted = keyOfRound.get();
            Job job = new Job(() -> wanted, 0, 60, () -> hold * dice.between(0.8, 1.2), () -> 0);
            for (Program instance : instances) {
                boolean isFirst = hasFastClock && instance.equals(instances.getFirst());
                instance.after(isFirst ? 0 : dice.between(0.005, 0.1), () -> instance.once(job, () -> {}));
            }
        });
    }
}
