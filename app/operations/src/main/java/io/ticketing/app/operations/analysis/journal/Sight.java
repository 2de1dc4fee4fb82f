package io.ticketing.app.operations.analysis.journal;

/** How much a monitor's analysis knows. */
public enum Sight {
    /** Keys and events are not arriving. The findings about keys stay as they were last seen. */
    BLIND,
    /** The past is being read. Without it, the findings would be guesses that change a moment later. */
    READING_HISTORY,
    /** The history is being read, and meanwhile the journal tells what a monitor knew a moment ago. Nothing ends yet. */
    FROM_JOURNAL,
    COMPLETE;

    /** Returns whether the monitor reports all that is known to be open. */
    public boolean isObserving() {
        return this == FROM_JOURNAL || this == COMPLETE;
    }

    public boolean awaitsHistory() {
        return this == READING_HISTORY || this == FROM_JOURNAL;
    }
}
