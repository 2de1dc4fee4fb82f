package io.ticketing.app.operations.analysis.findings.generator;

import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Scripts call {@code ticketing acquire}, which exits with the key held, and later {@code ticketing release}. Either the steps are long
 * and each script has its own key, or they are short and a script sometimes waits for another.
 */
final class OneShotAcquireStory implements Story {
    @Override
    public void play(World world, Dice dice) {
        boolean isShared = dice.chance(0.5);
        IntFunction<String> keys = world.names().pattern();
        int scripts = dice.count(2, 4);
        double hold = isShared ? dice.between(0.5, 2) : dice.between(10, 60);
        world.note("%d scripts, hold %.1f s, one key: %b", scripts, hold, isShared);
        for (int i = 0; i < scripts; i++) {
            String key = keys.apply(isShared ? 0 : i);
            DoubleSupplier pause = dice.arrivals(isShared ? 5 * scripts * hold : 10);
            runScript(
                    world,
                    dice,
                    world.newHost(),
                    new Job(() -> key, 60, dice.oneOf(240, 600), dice.around(hold), pause));
        }
    }

    private static void runScript(World world, Dice dice, Host host, Job job) {
        Supplier<Program> command = () ->
                world.program(new Program.Identity(host, world.setup().wire(), Program.Library.OURS, dice.bits()));
        Consumer<Ticket> release = ticket -> {
            Program releasing = command.get();
            releasing.release(ticket, () -> {
                releasing.exit();
                runScript(world, dice, host, job);
            });
        };
        world.after(job.pause().getAsDouble(), () -> {
            Program acquiring = command.get();
            acquiring.acquireUntilGranted(job.keys().get(), job.waitSeconds(), job.leaseSeconds(), ticket -> {
                acquiring.after(0.02, acquiring::exit);
                world.after(job.hold().getAsDouble(), () -> release.accept(ticket));
            });
        });
    }
}
