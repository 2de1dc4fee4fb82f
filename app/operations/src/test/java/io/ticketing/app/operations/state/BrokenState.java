package io.ticketing.app.operations.state;

/** States that no store produces, for tests of what happens after an internal error. */
public final class BrokenState {
    private BrokenState() {}

    /** Returns a state at which only the check of replicas throws. */
    @SuppressWarnings("NullAway")
    public static ConsoleState forTheCheckOfReplicas(ConsoleState state) {
        return state.withNodes(state.nodes().withDivergences(null));
    }

    /** Returns a state that throws when it is asked whether the server answers, which an analysis does first. */
    @SuppressWarnings("NullAway")
    public static ConsoleState fromTheStart(ConsoleState state) {
        return state.withNodes(null);
    }
}
