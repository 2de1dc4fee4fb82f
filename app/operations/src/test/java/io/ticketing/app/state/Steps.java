package io.ticketing.app.state;

import java.util.function.LongSupplier;

/** The reducer without its thread, for tests of what is shown of the state. */
public final class Steps {
    private final Reducer reducer;
    private ConsoleState state = ConsoleState.EMPTY;
    private Changes changes = Changes.NONE;

    public Steps(LongSupplier nanoTime) {
        reducer = new Reducer(nanoTime);
    }

    public ConsoleState state() {
        return state;
    }

    /** What the last step changed in keys and events. */
    public Changes changes() {
        return changes;
    }

    public void reduce(Action action) {
        Reducer.Step step = reducer.reduce(state, action);
        state = step.state();
        changes = step.changes();
    }
}
