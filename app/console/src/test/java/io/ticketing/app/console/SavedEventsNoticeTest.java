package io.ticketing.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedEventsNoticeTest {
    @TempDir
    Path state;

    @Test
    void onlyAUserWithSavedEventsIsToldAndOnlyOnce() throws IOException {
        Path events = state.resolve("events");
        assertThat(SavedEventsNotice.takeFor(events)).isEmpty();
        Files.createDirectory(events);
        assertThat(SavedEventsNotice.takeFor(events)).isEmpty();

        Path saved = Files.writeString(events.resolve("events-20260302-140200-000-7.rec.1"), "kept");

        assertThat(SavedEventsNotice.takeFor(events)).get().asString().contains(events.toString());
        assertThat(SavedEventsNotice.takeFor(events)).isEmpty();
        assertThat(saved).hasContent("kept");
    }
}
