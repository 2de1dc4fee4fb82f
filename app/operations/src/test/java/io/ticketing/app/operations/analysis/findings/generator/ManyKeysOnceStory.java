package io.ticketing.app.operations.analysis.findings.generator;

import java.util.stream.IntStream;

/** A job acquires hundreds or thousands of keys within seconds, works for a long time, and releases them. */
final class ManyKeysOnceStory implements Story {
    @Override
    public void play(World world, Dice dice) {
        int count = (int) dice.scale(50, 5_000);
        double takingSeconds = dice.scale(0.2, 15);
        double workSeconds = dice.between(40, 150);
        int lease = dice.oneOf(240, 600, 3_600);
        Job job = new Job(world.names().fresh(), 5, lease, () -> workSeconds, () -> 0);
        Program program = world.program();
        world.note("%d keys in %.1f s, lease %d s", count, takingSeconds, lease);
        double startSeconds = dice.between(2, 40);
        IntStream.range(0, count)
                .forEach(number -> program.after(
                        startSeconds + takingSeconds * number / count, () -> program.once(job, () -> {})));
    }
}
