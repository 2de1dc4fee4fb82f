package io.ticketing.app.operations.state;

/** The two ends of a link between nodes, by their slots. The lower slot comes first, so that a link has one value. */
public record NodePair(int low, int high) {
    public static NodePair of(int one, int other) {
        return new NodePair(Math.min(one, other), Math.max(one, other));
    }

    public boolean contains(int slot) {
        return slot == low || slot == high;
    }

    /** Returns the end that is not this slot. */
    public int other(int slot) {
        return slot == low ? high : low;
    }

    /** Returns a short name such as n0–n2. */
    public String name() {
        return NodeState.nameOf(low) + "–" + NodeState.nameOf(high);
    }
}
