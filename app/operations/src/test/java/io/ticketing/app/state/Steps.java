package io.ticketing.app.state;

import java.util.function.LongSupplier;

/** Runs the reducer on the caller's thread, for tests of what the state displays. */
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

    /** Returns the last step's changes to keys and events. */
    public Changes changes() {
        return changes;
    }

    public void reduce(Action action) {
        Reducer.Step step = reducer.reduce(state, action);
        state = step.state();
        changes = step.changes();
    }
}
