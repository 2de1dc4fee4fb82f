package io.ticketing.app.operations.analysis.findings.generator;

import java.util.List;

/** The console loses its connection to the server or the leader, which keeps serving its clients. */
final class UnreachableStory implements Story {
    @Override
    public List<String> kinds() {
        return List.of("unreachable");
    }

    @Override
    public Setup adjust(Setup drawn, Dice dice) {
        return drawn.withoutFailover();
    }

    @Override
    public void play(World world, Dice dice) {
        Node.Route route = dice.oneOf(List.of(Node.Route.REFUSED, Node.Route.DROPPED));
        List<Node> hidden = dice.chance(0.3)
                ? world.service().nodes()
                : List.of(world.service().leader());
        world.note("%d nodes %s", hidden.size(), route);
        world.afterWarmUp(() -> {
            world.troubleBegins();
            hidden.forEach(node -> node.route = route);
        });
    }
}
