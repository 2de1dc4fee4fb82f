package io.ticketing.app.console.views.overview.answers;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NotesViewModelTest {
    private final List<Intent.AddNote> sent = new ArrayList<>();
    private final NotesViewModel model =
            new NotesViewModel(intent -> sent.add((Intent.AddNote) intent), Runnable::run, (_, _) -> {});

    private static NoteTopic topic(String host, String id, long sinceMinute, long lastMinute) {
        IncidentNote.About about = new IncidentNote.About(
                id,
                "job:*",
                Optional.empty(),
                TimeUnit.MINUTES.toNanos(sinceMinute),
                TimeUnit.MINUTES.toNanos(lastMinute));
        return new NoteTopic(Target.at(new HostPort(host, 5225)), about, "job:*", "", true);
    }

    private void send(NoteTopic topic, String text, boolean arrives) {
        model.send(topic, text, () -> {}, _ -> true);
        sent.getLast().answer().accept(arrives ? Optional.empty() : Optional.of(Problem.verbatim("No answer.")));
    }

    @Test
    void aFailedTextIsKeptForItsOwnIncidentAndNotProposedForAnEqualOne() {
        NoteTopic yesterday = topic("db7", "a", 0, 10);
        NoteTopic today = topic("db7", "b", 1_440, 1_450);
        send(yesterday, "a full disk", false);

        assertThat(model.draftOf(today)).isEmpty();
        assertThat(model.draftOf(topic("db8", "a", 0, 10))).isEmpty();
        send(today, "on it", true);
        assertThat(model.draftOf(today)).isEmpty();
        assertThat(model.draftOf(yesterday)).contains("a full disk");
    }

    @Test
    void theSameTextKeepsItsIdAlthoughAMonitorHasRecordedTheIncidentMeanwhile() {
        NoteTopic recorded = topic("db7", "recorded", 0, 3);
        send(topic("db7", "own", 1, 2), "on it", false);
        send(recorded, "on it", false);
        send(recorded, "on it now", true);

        assertThat(sent.get(1).id()).isEqualTo(sent.getFirst().id());
        assertThat(sent.getLast().id()).isNotEqualTo(sent.getFirst().id());
        assertThat(model.draftOf(recorded)).isEmpty();
    }
}
