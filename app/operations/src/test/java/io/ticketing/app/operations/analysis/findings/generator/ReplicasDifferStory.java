package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;

/** One node reports different checksums than the others for the same log indexes. */
final class ReplicasDifferStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("replicas-differ");
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        return drawn.asCluster();
    }

    @Override
    public void play(World world, Dice dice) {
        world.afterWarmUp(() -> {
            world.troubleBegins();
            dice.oneOf(world.service().followers()).hasDamagedReplica = true;
        });
    }
}
