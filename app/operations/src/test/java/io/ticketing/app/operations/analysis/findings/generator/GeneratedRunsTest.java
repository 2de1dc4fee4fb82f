package io.ticketing.app.operations.analysis.findings.generator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the diagnosis on simulated incidents and on healthy loads that look similar. docs/testing.md explains how to
 * choose the simulations ("stories") and seeds.
 */
class GeneratedRunsTest {
    @TempDir
    Path folder;

    @Test
    void aHangingHolderIsFoundAndABatchJobGetsNoWarning() {
        examine(List.of(new HangingHolderStory(), new BatchJobStory()), Seeds.first(1), Sampling.LIVE);
    }

    @Test
    @Tag("exhaustive")
    void oneRunOfEachStoryIsDiagnosedRightly() {
        examine(Stories.chosen(), LongStream.of(0), Sampling.LIVE);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("exhaustive")
    @Tag("long")
    void incidentsAreFoundAndHealthyRunsGetNoWarning(Sampling sampling) {
        examine(Stories.chosen(), Seeds.first(5), sampling);
    }

    @Test
    void anIncidentHasTheSameFindingsLiveFromARecordingAndFromTheHistory() throws IOException {
        compareSources(Stories.named("dead-holder"), 0);
    }

    @Test
    @Tag("exhaustive")
    void everyStoryHasTheSameFindingsLiveFromARecordingAndFromTheHistory() {
        assertAll(Stories.chosen().stream()
                .flatMap(story -> Seeds.first(1).<Executable>mapToObj(seed -> () -> compareSources(story, seed))));
    }

    private static void examine(List<Story> stories, LongStream seeds, Sampling sampling) {
        Scorecard card = Scorecard.of(stories, seeds.boxed().toList(), sampling);
        System.out.println("Sampled as " + sampling + ":\n" + card.report());

        assertThat(card.shareOfIncidentsFound())
                .as("share of incidents with the right first finding")
                .isGreaterThanOrEqualTo(0.95);
        assertThat(card.falseAlarms()).isEmpty();
    }

    /**
     * Compares the live diagnosis of a run with the diagnoses of its recording and of the server's stored history. A
     * recording has the same updates, so every second must agree. The history is coarser, so only the kinds of problem
     * must agree.
     */
    private void compareSources(Story story, long seed) throws IOException {
        PlayedRun played = PlayedRun.of(story, seed, Sampling.LIVE);
        Run run = played.run();
        String which = story.name() + ", seed " + seed + " (" + run.notes() + ")";
        Checkup live = played.checkup();

        Path file = folder.resolve(story.name() + "-" + seed + ".rec");
        run.record(file);
        Checkup sampled = PlayedRun.of(story, seed, Sampling.HISTORY).checkup();

        try (Recording recording = Recording.open(file)) {
            assertThat(Checkup.of(recording, run.endNanos()).outline())
                    .as("from a recording: " + which)
                    .isEqualTo(live.outline());
        }
        assertThat(kindsWithoutUnreachable(sampled))
                .as("from the history: " + which)
                .isEqualTo(kindsWithoutUnreachable(live));
    }

    /**
     * Returns the kinds of problem that were diagnosed, except "unreachable", because a server's stored history does
     * not record whether an observer could reach the server.
     */
    private static List<String> kindsWithoutUnreachable(Checkup checkup) {
        return checkup.kinds().stream()
                .filter(kind -> !kind.equals("unreachable"))
                .toList();
    }
}
