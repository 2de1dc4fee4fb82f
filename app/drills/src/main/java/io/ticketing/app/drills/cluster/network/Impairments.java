package io.ticketing.app.drills.cluster.network;

import io.ticketing.app.operations.state.NodePair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The impairments that a network has at one time, and their combined effect. This class is not thread-safe. */
public final class Impairments {
    private final List<Impairment> active = new ArrayList<>();

    public void add(List<Impairment> begun) {
        active.addAll(begun);
    }

    /** An impairment that was added twice, as by two overlapping faults, has to be removed twice. */
    public void remove(List<Impairment> ended) {
        ended.forEach(active::remove);
    }

    public void clear() {
        active.clear();
    }

    /** Returns whether what one node sends to another is held back. */
    public boolean cut(int sender, int receiver) {
        return active.contains(new Impairment.Sending(sender))
                || active.contains(new Impairment.Receiving(receiver))
                || active.contains(new Impairment.Link(NodePair.of(sender, receiver)));
    }

    public boolean cutClients(int slot) {
        return active.contains(new Impairment.Clients(slot));
    }

    /** Delays do not add up, so that the same delay at every node gives every link that delay. */
    public Duration delay(int sender, int receiver) {
        return active.stream()
                .map(each -> each instanceof Impairment.Delay(int slot, Duration oneWay)
                                && (slot == sender || slot == receiver)
                        ? oneWay
                        : Duration.ZERO)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }
}
