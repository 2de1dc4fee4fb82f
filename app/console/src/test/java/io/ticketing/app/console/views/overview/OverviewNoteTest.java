package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.UiRobot;
import io.ticketing.recording.proto.ForceRelease;
import io.ticketing.recording.proto.IncidentNotes;
import java.util.stream.IntStream;
import javafx.scene.control.Label;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(UiRobot.class)
class OverviewNoteTest {

    @Test
    void manyReleasesWithOneReasonDoNotPushTheOtherReasonsOut() {
        IncidentNotes.Builder notes = IncidentNotes.newBuilder().setHeadline("No findings");
        IntStream.range(0, 7).forEach(number -> notes.addForceReleases(release("shard:" + number, "the pod died")));
        IntStream.range(0, 6).forEach(number -> notes.addForceReleases(release("job:" + number, "hang " + number)));

        String text = onFx(() -> {
            OverviewNote note = new OverviewNote();
            note.showSaved(notes.build());
            return ((Label) note.lookup("#overview-note-text")).getText();
        });

        assertThat(text.lines().map(line -> line.replaceFirst("^At [\\d:]+, ", "")))
                .containsExactly(
                        "The report is headed: “No findings”",
                        "ops released shard:0 by force: “the pod died” The report lists 6 more releases like it.",
                        "ops released job:0 by force: “hang 0”",
                        "ops released job:1 by force: “hang 1”",
                        "ops released job:2 by force: “hang 2”",
                        "ops released job:3 by force: “hang 3”",
                        "The report lists 2 more force releases.");
    }

    private static ForceRelease release(String key, String reason) {
        return ForceRelease.newBuilder()
                .setOperator("ops")
                .setKey(key)
                .setReason(reason)
                .build();
    }
}
