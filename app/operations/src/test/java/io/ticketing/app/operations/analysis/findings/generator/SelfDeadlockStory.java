package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;
import java.util.function.Supplier;

/**
 * A program wrongly assumes that locks are reentrant. It acquires a key that it already holds, and waits for itself.
 */
final class SelfDeadlockStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("deadlock");
    }

    @Override
    public void play(World world, Dice dice) {
        Supplier<String> keys = world.names().fresh();
        int lease = dice.oneOf(120, 300, 1_800);
        int wait = dice.oneOf(60, 120, 600);
        Program program = world.program();
        program.repeatWhile(
                () -> !world.isInTrouble(),
                new Job(keys, wait, lease, dice.around(dice.scale(0.01, 0.5)), dice.arrivals(1)));
        world.afterWarmUp(() -> {
            String key = keys.get();
            world.troubleBegins();
            program.acquireUntilGranted(
                    key,
                    wait,
                    lease,
                    _ -> program.after(
                            dice.scale(0.001, 0.2), () -> program.acquireUntilGranted(key, wait, lease, _ -> {})));
        });
    }
}
