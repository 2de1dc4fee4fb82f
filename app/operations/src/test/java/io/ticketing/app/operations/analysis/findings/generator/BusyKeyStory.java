package io.ticketing.app.operations.analysis.findings.generator;

/** A key is granted many times a second and often has a waiter, but the waits are a few milliseconds. */
final class BusyKeyStory implements Story {
    @Override
    public void play(World world, Dice dice) {
        String key = world.names().any();
        int count = dice.count(2, 12);
        double hold = dice.scale(0.004, 0.04);
        double utilization = dice.between(0.3, 0.8);
        world.note("%s, hold %.3f s, held %.2f of the time", key, hold, utilization);
        Job job = new Job(
                () -> key,
                dice.oneOf(5, 30),
                dice.oneOf(10, 30),
                dice.around(hold),
                dice.arrivals(count * hold / utilization));
        world.workers(count, Fleet.ANY).forEach(worker -> worker.repeat(job));
    }
}
