package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;

/** A few workers pass a key to each other through its queue. Others try without waiting, and so never find it free. */
final class StarvationStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("starvation");
    }

    @Override
    public void play(World world, Dice dice) {
        String key = world.names().any();
        double hold = dice.scale(0.05, 2);
        double pollEvery = dice.scale(0.02, 0.8);
        int lease = dice.oneOf(10, 30, 60);
        world.note("%s, hold %.2f s, a try every %.2f s", key, hold, pollEvery);
        Job waiting = new Job(() -> key, 60, lease, dice.around(hold), dice.around(hold / 20));
        Job polling = new Job(() -> key, 0, lease, dice.around(hold), dice.around(pollEvery));
        world.workers(dice.count(2, 3), Fleet.PROCESSES).forEach(worker -> worker.repeat(waiting));
        List<Program> pollers = world.workers(dice.count(1, 6), Fleet.ANY);
        world.afterWarmUp(() -> {
            world.troubleBegins();
            pollers.forEach(poller -> poller.repeat(polling));
        });
    }
}
