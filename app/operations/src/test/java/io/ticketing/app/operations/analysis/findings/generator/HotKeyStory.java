package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;

/** So many workers contend for one key that each waits for seconds, although every hold is short. */
final class HotKeyStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("hot-key");
    }

    @Override
    public void play(World world, Dice dice) {
        String key = world.names().any();
        int count = (int) dice.scale(8, 120);
        double round = dice.scale(2, 20);
        double hold = Math.min(round / count, 1.2);
        int wait = dice.chance(0.2) ? (int) Math.ceil(count * hold * 0.8) : dice.oneOf(30, 60, 120);
        int lease = dice.oneOf(10, 30, 60);
        world.note("%s, hold %.3f s, wait %d s", key, hold, wait);
        List<Program> workers = world.workers(count, Fleet.ANY);
        if (dice.chance(0.5)) {
            Job calm = new Job(() -> key, wait, lease, dice.around(hold), dice.arrivals(10 * count * hold));
            workers.forEach(worker -> worker.repeatWhile(() -> !world.isInTrouble(), calm));
        }
        Job rush = new Job(() -> key, wait, lease, dice.around(hold), dice.arrivals(hold * dice.scale(0.05, 2)));
        world.afterWarmUp(() -> {
            world.troubleBegins();
            workers.forEach(worker -> worker.after(dice.between(0, 3), () -> worker.repeat(rush)));
        });
    }
}
