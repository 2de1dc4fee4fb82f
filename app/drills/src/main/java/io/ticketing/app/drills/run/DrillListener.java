package io.ticketing.app.drills.run;

import java.util.Optional;

/**
 * Receives the progress of a drill. It is called by one thread at a time, normally not the one that started the drill.
 */
public interface DrillListener {
    /** Reports how far the drill has come. */
    void onProgress(DrillProgress progress);

    /**
     * Asks the operator to perform a manual step, such as stopping the leader. The drill waits until it observes the
     * step or {@link Drills#confirmStep} is called. An empty value means that the drill has stopped waiting.
     */
    void onPrompt(Optional<DrillStep> step);

    /** Reports the end of the drill. No further calls follow. */
    void onEnd(DrillOutcome outcome);
}
