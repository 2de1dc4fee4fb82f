package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Bank transfers lock two accounts, in a fixed order or, with protocol version 0.4, in one request. They form chains of
 * waits, but never a cycle.
 */
final class OrderedTransfersStory implements Story {
    @Override
    public void play(World world, Dice dice) {
        int count = dice.count(2, 10);
        Supplier<String> accounts = world.names().among(count * dice.count(2, 5));
        double hold = dice.scale(0.01, 0.3);
        Job job = new Job(accounts, 30, 60, dice.around(hold), dice.arrivals(3 * hold + 0.1));
        boolean usesSets = world.setup().wire() == WireVersion.V0_4 && dice.chance(0.5);
        world.note("hold %.2f s, sets: %b", hold, usesSets);
        world.workers(count, Fleet.ANY).forEach(worker -> transfer(worker, job, usesSets));
    }

    private static void transfer(Program worker, Job job, boolean usesSets) {
        KeySet pair = KeySet.sorted(
                Stream.generate(job.keys()).distinct().limit(2).map(Key::of).toList());
        List<KeySet> steps =
                usesSets ? List.of(pair) : pair.keys().stream().map(KeySet::of).toList();
        worker.after(job.pause().getAsDouble(), () -> lock(worker, job, steps, () -> transfer(worker, job, usesSets)));
    }

    private static void lock(Program worker, Job job, List<KeySet> steps, Runnable done) {
        if (steps.isEmpty()) {
            worker.after(job.hold().getAsDouble(), done);
            return;
        }
        worker.acquire(
                steps.getFirst(),
                job.waitSeconds(),
                job.leaseSeconds(),
                ticket -> lock(worker, job, steps.subList(1, steps.size()), () -> worker.release(ticket, done)),
                done);
    }
}
