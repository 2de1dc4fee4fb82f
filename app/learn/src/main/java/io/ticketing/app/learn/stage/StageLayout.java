package io.ticketing.app.learn.stage;

import io.ticketing.app.learn.simulation.scene.ClientState;
import io.ticketing.app.learn.simulation.scene.Party;
import io.ticketing.app.learn.simulation.scene.SceneState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The places on the stage: servers and resources at the top, clients at the bottom, and the network between them. They
 * depend only on who takes part, so nobody moves during a lesson.
 */
final class StageLayout {
    private static final double MARGIN = 6;
    private static final double PEER_LINKS_HEIGHT = 62;
    private static final double MAX_SERVER_WIDTH_PER_KEY = 640;
    private static final double MAX_RESOURCE_WIDTH = 400;
    private static final double MIN_CLIENT_WIDTH = 95;

    private final boolean hasSeveralKeys;
    private final Area bounds;
    private final Area network;
    private final Map<Party, Area> places = new HashMap<>();

    /** Lays out a stage for a picture with this ratio of width to height. */
    StageLayout(SceneState scene, double aspect) {
        hasSeveralKeys = scene.keys().size() > 1;
        boolean isUpright = aspect < 1;
        bounds = isUpright
                ? new Area(0, 0, 520, 640)
                : new Area(0, 0, Math.clamp(450 * aspect, 760, 960), Math.clamp(760 / aspect, 450, 520));
        Area inner = bounds.inset(MARGIN, MARGIN);
        Area services = inner.strip(0, (isUpright ? 0.47 : 0.46) * inner.height());
        Area clients = inner.below(0.745 * inner.height());
        network = new Area(MARGIN, services.bottom(), inner.width(), clients.top() - services.bottom());
        placeServices(scene, services);
        placeClients(scene.clients(), clients);
    }

    /** Returns whether the scene uses its lock service. The race without a lock does not. */
    static boolean showsServer(SceneState scene) {
        return !scene.keys().isEmpty()
                || scene.resources().isEmpty()
                || scene.nodes().size() > 1;
    }

    Area bounds() {
        return bounds;
    }

    Area network() {
        return network;
    }

    Area of(Party party) {
        return places.getOrDefault(party, network.strip(0, 0));
    }

    /** Returns the way from a client up to a node or a resource, moved sideways by an offset. */
    Polyline uplink(Party client, Party service, double offset) {
        Area place = of(client);
        boolean isInSecondRow = place.top() > network.bottom() + 1;
        // Arrows lean towards the middle of the stage, which leaves room for a label on their outer side.
        double lean = isInSecondRow ? 0 : 0.16 * place.width();
        Point start = place.topCentre()
                .plus(Math.clamp(bounds.centre().x() - place.centre().x(), -lean, lean), 0);
        Area target = of(service);
        // An arrow that ended below one of several keys would seem to mean that key.
        double reach = Math.clamp(target.width() / 2 - 110, 0, hasSeveralKeys ? 45 : 170);
        double x = Math.clamp(
                start.x(), target.centre().x() - reach, target.centre().x() + reach);
        // Slanted arrows need a larger offset to stay as far apart as upright ones.
        double spread = offset * Math.min(2, Math.hypot(1, (x - start.x()) / network.height()));
        Point end = new Point(x + spread, target.bottom() + 3);

        return isInSecondRow
                ? Polyline.through(start, new Point(start.x(), network.bottom()), end)
                : Polyline.through(start.plus(spread, -3), end);
    }

    /** Returns the link between two nodes, which runs above them. */
    Polyline peerLink(Party.Node from, Party.Node to) {
        if (from.slot() > to.slot()) {
            return peerLink(to, from).reversed();
        }
        boolean areNeighbours = to.slot() - from.slot() == 1;
        double rise = areNeighbours ? 22 : 52;
        double inwards = areNeighbours ? 12 : -12;
        Point start = of(from).topCentre().plus(inwards, 0);
        Point end = of(to).topCentre().plus(-inwards, 0);
        return Polyline.through(start, start.plus(0, -rise), end.plus(0, -rise), end);
    }

    private void placeServices(SceneState scene, Area row) {
        int nodes = scene.nodes().size();
        int resources = scene.resources().size();
        double serverShare = resources == 0 ? 1 : nodes > 1 ? 0.75 : 0.62;
        double serverWidth = showsServer(scene) ? serverShare * row.width() : 0;
        Area servers = new Area(row.left(), row.top(), serverWidth, row.height());
        if (nodes > 1) {
            List<Area> cells = servers.below(PEER_LINKS_HEIGHT).cells(nodes, nodes);
            scene.nodes().forEach(node -> place(new Party.Node(node.slot()), cells.get(node.slot()), serverWidth));
        } else if (showsServer(scene)) {
            place(
                    new Party.Node(0),
                    servers,
                    MAX_SERVER_WIDTH_PER_KEY * Math.max(1, scene.keys().size()));
        }
        List<Area> cells = new Area(servers.right(), row.top(), row.width() - serverWidth, row.height())
                .cells(resources, Math.max(1, resources <= 2 ? resources : (int) Math.ceil(Math.sqrt(resources))));
        for (int i = 0; i < resources; i++) {
            place(new Party.Resource(scene.resources().get(i).name()), cells.get(i), MAX_RESOURCE_WIDTH);
        }
    }

    private void place(Party party, Area cell, double maxWidth) {
        places.put(party, Area.around(cell.centre(), Math.min(maxWidth, cell.width() - 2 * MARGIN), cell.height()));
    }

    /** A crowd stands in two staggered rows, so that messages reach the second row through the gaps in the first. */
    private void placeClients(List<ClientState> clients, Area row) {
        boolean isCrowd = clients.size() * MIN_CLIENT_WIDTH > row.width();
        double pitch = row.width() / (clients.size() + (isCrowd ? 1 : 0));
        for (int i = 0; i < clients.size(); i++) {
            double left = row.left() + i * pitch;
            Area place = isCrowd
                    ? new Area(left, row.top() + (i % 2) * row.height() / 2, 2 * pitch, row.height() / 2)
                    : new Area(left, row.top(), pitch, row.height());
            places.put(new Party.Client(clients.get(i).name()), place.inset(3, isCrowd ? 0.5 : 0));
        }
    }
}
