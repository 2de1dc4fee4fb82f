package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;

/** A cluster loses its majority. The leader may or may not be among the failed nodes. */
final class NoLeaderStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("no-leader");
    }

    @Override
    public List<String> allowedEarlierKinds() {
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
            for (int i = 0; i < service.nodes().size() / 2; i++) {
                service.kill(dice.oneOf(service.followers()));
            }
            world.after(dice.between(0, 8), () -> {
                if (dice.chance(0.5)) {
                    service.kill(service.leader());
                } else {
                    service.kill(dice.oneOf(service.followers()));
                    service.stepDown();
                }
            });
        });
    }
}
