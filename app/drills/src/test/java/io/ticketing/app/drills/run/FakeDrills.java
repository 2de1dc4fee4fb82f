package io.ticketing.app.drills.run;

import io.ticketing.app.drills.results.DrillResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A fake drill runner, whose progress and results the test controls. Use it from one thread at a time. */
public final class FakeDrills implements Drills {
    /** The drills that were requested. */
    public final List<DrillRequest> requests = new ArrayList<>();

    private DrillListener listener = new DrillListener() {
        @Override
        public void onProgress(DrillProgress progress) {}

        @Override
        public void onPrompt(Optional<DrillStep> step) {}

        @Override
        public void onEnd(DrillOutcome outcome) {}
    };

    /** The fake controls of the local cluster. Initially no cluster runs. */
    public final FakeLab lab = new FakeLab();

    private final DrillResults results = new DrillResults();
    private int confirmations;
    private int stops;

    /** Creates a fake without any requested drills. */
    public FakeDrills() {}

    @Override
    public void start(DrillRequest request, DrillListener heard) {
        requests.add(request);
        listener = heard;
    }

    @Override
    public Lab lab() {
        return lab;
    }

    @Override
    public DrillResults results() {
        return results;
    }

    /** Returns the listener of the most recent drill. */
    public DrillListener listener() {
        return listener;
    }

    /** Returns how often {@link #confirmStep} was called. */
    public int confirmations() {
        return confirmations;
    }

    /** Returns how often {@link #stop} was called. */
    public int stops() {
        return stops;
    }

    @Override
    public void confirmStep() {
        confirmations++;
    }

    @Override
    public void stop() {
        stops++;
    }

    @Override
    public void close() {}
}
