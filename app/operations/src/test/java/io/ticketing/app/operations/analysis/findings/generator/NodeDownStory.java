package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;

/** A node crashes and stays down while the others keep serving. */
final class NodeDownStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("node-down");
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        return drawn.asCluster().withoutFailover();
    }

    @Override
    public void play(World world, Dice dice) {
        Service service = world.service();
        world.afterWarmUp(() -> {
            world.troubleBegins();
            if (dice.chance(0.5)) {
                service.kill(dice.oneOf(service.followers()));
            } else {
                world.note("it led");
                service.kill(service.leader());
                world.after(dice.scale(0.2, 3), () -> service.elect(dice.oneOf(service.followers())));
            }
        });
    }
}
