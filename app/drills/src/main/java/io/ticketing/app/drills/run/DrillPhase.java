package io.ticketing.app.drills.run;

/** The phases of a drill. */
public enum DrillPhase {
    /** The nodes are starting, or recovering from the previous run. */
    STARTING("waiting until all nodes are ready"),
    /** The load runs, and the fault has not begun. */
    LOAD("load"),
    /** The drill waits for the operator to cause the fault. */
    WAITING("waiting for you to cause the fault"),
    /** The load runs while the fault is active. */
    FAULT("load during the fault"),
    /** The load runs after the fault was undone. */
    UNDONE("load after the fault was undone"),
    /** The load has stopped, and the replies are being checked for violations of the lock guarantees. */
    CHECKING("checking every reply");

    private final String description;

    DrillPhase(String description) {
        this.description = description;
    }

    /** Returns an English description for the terminal. */
    public String description() {
        return description;
    }
}
