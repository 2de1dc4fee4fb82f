package io.ticketing.app.operations.analysis.findings.generator;

/**
 * Two workers take turns of several seconds across a failover. The new leader gets no request from the holder until its
 * release.
 */
final class UnseenHolderStory implements Story {
    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        return drawn.asCluster().withoutFailover();
    }

    @Override
    public void play(World world, Dice dice) {
        String key = world.names().any();
        double hold = dice.between(4, 12);
        world.note("%s, hold %.1f s", key, hold);
        Job job = new Job(() -> key, 120, 120, () -> hold * dice.between(0.8, 1.2), dice.around(hold / 2));
        world.workers(2, Fleet.PROCESSES).forEach(worker -> worker.repeat(job));
        world.afterWarmUp(world::failOver);
    }
}
