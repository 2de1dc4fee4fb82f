package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/** Some runs of a job take longer than its lease. The problem is detectable from the first late release. */
final class LeaseOverrunStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("lease-overrun");
    }

    /**
     * Allows the diagnosis "hanging-holder" to come first, because a slow job with waiters looks like a hanging one
     * until its late release arrives.
     */
    @Override
    public List<String> allowedEarlierKinds() {
        return List.of("hanging-holder");
    }

    @Override
    public void play(World world, Dice dice) {
        // With a shorter lease, a failover alone would make a release late.
        int lease = world.setup().hasFailover() ? dice.oneOf(8, 10) : dice.oneOf(1, 2, 3, 5, 5, 10);
        boolean isShared = dice.chance(0.7);
        String key = world.names().any();
        Supplier<String> keys = isShared ? () -> key : world.names().fresh();
        double slowShare = dice.between(0.2, 0.6);
        AtomicBoolean isSlow = new AtomicBoolean();
        // Unless another client takes the key, a single server accepts a late release until its next sweep for expired
        // keys. An unshared key is therefore held longer.
        DoubleSupplier hold = () -> isSlow.get() && dice.chance(slowShare)
                ? lease * dice.between(1.2, 2) + (isShared ? 0 : 4)
                : lease * dice.between(0.1, 0.5);
        Job job = new Job(keys, 60, lease, hold, dice.around(lease * dice.between(0.1, 0.5)));
        world.note(
                "lease %d s, %s, %.2f of the runs are slow", lease, isShared ? key : "a key for each run", slowShare);
        world.workers(isShared ? dice.count(2, 3) : dice.count(3, 20), Fleet.ANY)
                .forEach(worker -> work(world, worker, job));
        world.afterWarmUp(() -> {
            world.calmEnds();
            isSlow.set(true);
        });
    }

    private static void work(World world, Program worker, Job job) {
        Consumer<Boolean> released = wasCurrent -> {
            if (!wasCurrent) {
                world.troubleBegins();
            }
            work(world, worker, job);
        };
        worker.after(
                job.pause().getAsDouble(),
                () -> worker.acquireUntilGranted(
                        job.keys().get(),
                        job.waitSeconds(),
                        job.leaseSeconds(),
                        ticket -> worker.after(
                                job.hold().getAsDouble(), () -> worker.releaseAndCheck(ticket, released))));
    }
}
