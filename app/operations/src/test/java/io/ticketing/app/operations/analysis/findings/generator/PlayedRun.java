package io.ticketing.app.operations.analysis.findings.generator;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A run with its diagnosis. Several tests judge seed 0 of every story, so those runs are played once in a JVM. This
 * class is thread-safe.
 */
public final class PlayedRun {
    private static final Map<Which, PlayedRun> OF_SEED_0 = new ConcurrentHashMap<>();

    private final Story story;
    private final long seed;
    private final Sampling sampling;
    private Run run;
    private Checkup checkup;

    private record Which(String story, Sampling sampling) {}

    private PlayedRun(Story story, long seed, Sampling sampling) {
        this.story = story;
        this.seed = seed;
        this.sampling = sampling;
    }

    public static PlayedRun of(Story story, long seed, Sampling sampling) {
        PlayedRun fresh = new PlayedRun(story, seed, sampling);
        return seed == 0 ? OF_SEED_0.computeIfAbsent(new Which(story.name(), sampling), _ -> fresh) : fresh;
    }

    public synchronized Run run() {
        if (run == null) {
            run = World.play(story, seed, sampling);
        }
        return run;
    }

    public synchronized Checkup checkup() {
        if (checkup == null) {
            checkup = Checkup.of(run());
        }
        return checkup;
    }
}
