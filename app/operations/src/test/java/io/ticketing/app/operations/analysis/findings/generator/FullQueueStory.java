package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.server.config.LockLimits;
import java.util.List;
import java.util.stream.IntStream;

/** More tasks want one key than its queue can hold, so the rest are refused as busy (reply B). */
final class FullQueueStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("capacity");
    }

    @Override
    public List<String> allowedEarlierKinds() {
        return List.of("hot-key");
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        LockLimits usual = drawn.limits();
        return drawn.with(new LockLimits(
                dice.oneOf(16, 32, 64, 100),
                usual.waiters(),
                usual.keys(),
                usual.connections(),
                usual.pipelinedPerConnection()));
    }

    @Override
    public void play(World world, Dice dice) {
        String key = world.names().any();
        int places = world.setup().limits().waitersPerKey();
        Job job = new Job(() -> key, 60, 30, dice.around(dice.scale(0.02, 0.3)), dice.around(dice.scale(0.05, 0.3)));
        List<Program> workers = world.workers(dice.count(1, 10), Fleet.ANY);
        int tasks = (int) (places * dice.between(1.3, 2)) + 15;
        world.note("%d tasks for %d places of %s", tasks, places, key);
        world.afterWarmUp(() -> {
            world.troubleBegins();
            IntStream.range(0, tasks).forEach(_ -> dice.oneOf(workers).repeat(job));
        });
    }
}
