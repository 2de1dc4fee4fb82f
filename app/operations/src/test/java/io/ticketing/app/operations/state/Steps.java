package io.ticketing.app.operations.state;

import java.util.function.LongSupplier;

/** Applies actions to the console's state on the caller's thread, for tests of what is displayed for that state. */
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

    /** Returns the changes that the last action made to keys and events. */
    public Changes changes() {
        return changes;
    }

    public void reduce(Action action) {
        Reducer.Step step = reducer.reduce(state, action);
        state = step.state();
        changes = step.changes();
    }
}
