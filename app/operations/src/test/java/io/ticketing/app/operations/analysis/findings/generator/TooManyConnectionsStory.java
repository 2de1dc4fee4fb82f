package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.server.config.LockLimits;
import java.util.List;

/** An application is scaled out until the server refuses its connections. */
final class TooManyConnectionsStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("capacity");
    }

    /**
     * Avoids a failover, after which the new workers could use up the connection limit before a holder reconnects. The
     * holder's late release would be a second incident.
     */
    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        LockLimits usual = drawn.limits();
        return drawn.withoutFailover()
                .with(new LockLimits(
                        usual.waitersPerKey(),
                        usual.waiters(),
                        usual.keys(),
                        dice.oneOf(100, 128, 250),
                        usual.pipelinedPerConnection()));
    }

    @Override
    public void play(World world, Dice dice) {
        Job job = new Job(world.names().fresh(), 5, 30, dice.around(0.05), dice.around(dice.between(2, 5)));
        int count = (int) (world.setup().limits().connections() * dice.between(1.05, 1.5));
        world.afterWarmUp(() -> {
            world.troubleBegins();
            world.workers(count, Fleet.PROCESSES).forEach(worker -> worker.repeat(job));
        });
    }
}
