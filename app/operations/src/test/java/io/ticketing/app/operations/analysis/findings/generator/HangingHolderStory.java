package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

/** Workers take short turns on a key until one of them stops in the middle of its turn, with a long lease and its connection open. */
final class HangingHolderStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("hanging-holder");
    }

    @Override
    public void play(World world, Dice dice) {
        String key = world.names().any();
        int count = (int) dice.scale(3, 40);
        double hold = dice.scale(0.01, 0.6);
        double gap = Math.max(hold / dice.between(0.05, 0.3), 0.1);
        int lease = dice.oneOf(120, 300, 600, 1_800);
        Job job = new Job(
                () -> key,
                dice.oneOf(0, 2, 5, 30, 120),
                lease,
                dice.around(hold),
                dice.arrivals(Math.min(gap, 2) * count));
        world.note("%s, hold %.3f s, wait %d s", key, hold, job.waitSeconds());
        List<Program> workers = world.workers(count, Fleet.PROCESSES);
        Program hanging = workers.getFirst();
        AtomicBoolean hangsNext = new AtomicBoolean();
        workers.subList(1, count).forEach(worker -> worker.repeat(job));
        hanging.repeatWhile(() -> !hangsNext.get(), job);
        world.afterWarmUp(() -> {
            hangsNext.set(true);
            hanging.after(
                    3, () -> hanging.acquireUntilGranted(key, job.waitSeconds(), lease, _ -> world.troubleBegins()));
        });
    }
}
