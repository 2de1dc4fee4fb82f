package io.ticketing.server.observer;

import io.ticketing.observer.proto.NodeFigures;
import io.ticketing.observer.proto.Role;
import io.ticketing.protocol.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What happened since the sample before, as the observers' loop hands it to the past's thread. Immutable.
 *
 * @param missed events that were left out before the first
 * @param changed null while changed keys wait for their turn
 * @param all keys, where a segment or this node's leadership begins; else null
 */
record PastSample(
        NodeFigures figures,
        List<RingEntry> events,
        long missed,
        @Nullable List<KeySnapshot> changed,
        List<Key> gone,
        @Nullable List<KeySnapshot> all) {
    /** Whether the node decides over locks. Consoles show the keys of no other, so those are not kept. */
    static boolean decides(NodeFigures figures) {
        return figures.getRole() == Role.ROLE_SINGLE || figures.getRole() == Role.ROLE_LEADER;
    }
}
