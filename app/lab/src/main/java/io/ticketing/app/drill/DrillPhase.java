package io.ticketing.app.drill;

/** What a drill is doing. */
public enum DrillPhase {
    /** Nodes start, or come back after a run. */
    STARTING("waiting until all nodes are there"),
    /** Load before the fault. */
    LOAD("load"),
    /** Somebody is waited for. */
    WAITING("waiting for somebody's hand"),
    /** Load from the fault on. */
    FAULT("load, and the fault"),
    /** Load after the fault was undone. */
    UNDONE("load, and the fault is undone"),
    /** Nothing more is asked; what was answered is checked. */
    CHECKING("checking every answer");

    private final String words;

    DrillPhase(String words) {
        this.words = words;
    }

    /** For people, in English. */
    public String words() {
        return words;
    }
}
