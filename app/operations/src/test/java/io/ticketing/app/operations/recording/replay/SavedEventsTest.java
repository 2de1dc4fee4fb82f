package io.ticketing.app.operations.recording.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.observer.ReportedEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the files that released consoles wrote for "Keep on disk". */
class SavedEventsTest {
    private static Recording open(String name) throws IOException {
        return Recording.open(Path.of("src/test/resources/saved-events", name));
    }

    @ParameterizedTest
    @CsvSource({"format-1.rec, 8", "format-2.rec, 284"})
    void everyEventIsPlayedButNoKeysAreClaimed(String name, int count) throws IOException {
        try (Recording recording = open(name)) {
            StoreSeeker seeker = new StoreSeeker(recording, recording.endNanos() - recording.startNanos());
            List<ReportedEvent> played = new ArrayList<>();
            var _ = seeker.store().listen((_, changes) -> played.addAll(changes.events()));

            assertThat(seeker.isSeenAt(recording.endNanos())).isFalse();
            assertThat(recording.hasOnlyEvents()).isTrue();
            assertThat(played).hasSize(count);
        }
    }

    @Test
    void aDiagnosisIsRefusedInsteadOfCallingTheServerUnreachable() throws IOException {
        try (Recording recording = open("format-2.rec")) {
            assertThatThrownBy(() -> RecordingAssessor.whole(recording, DeclaredKeys.NONE, List.of()))
                    .hasMessageContaining("format-2.rec has only events");
        }
    }
}
