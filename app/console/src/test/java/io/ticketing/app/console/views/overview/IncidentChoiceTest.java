package io.ticketing.app.console.views.overview;

import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.ENDED;
import static io.ticketing.app.operations.analysis.incidents.IncidentRecord.State.OPEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.output.export.ClockMapping;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import org.junit.jupiter.api.Test;

class IncidentChoiceTest {
    private final JournalScene server = new JournalScene(true);
    private final ObjectProperty<OverviewRange> range = new SimpleObjectProperty<>(OverviewRange.HOUR);
    private ClockMapping now = JournalScene.NOW;
    private final IncidentChoice choice = new IncidentChoice(() -> server.read().at(now), range);

    private String saved() {
        return choice.topic() instanceof ReportTopic.OfIncident(IncidentList.Row row)
                ? row.incident().subject()
                : "";
    }

    @Test
    void withoutAChoiceTheNewestIncidentOfTheRangeIsSaved() {
        server.told.watched(-900, 0).incident("cart:7", ENDED, -620, -611).incident("stock:3", ENDED, -300, -290);
        assertThat(choice.topic()).isEqualTo(new ReportTopic.LastHour());

        range.set(OverviewRange.DAY);

        assertThat(saved()).isEqualTo("stock:*");
    }

    @Test
    void aChosenIncidentComesBeforeAnOpenOneUntilAnotherBegins() {
        server.told.watched(-900, 0).incident("cart:7", ENDED, -40, -30).incident("stock:3", OPEN, -9, 0);
        assertThat(saved()).isEqualTo("stock:*");

        choice.setChosen(server.at(now).list().incidents().getLast().incident().id(), true);
        assertThat(saved()).isEqualTo("cart:*");

        server.told.incident("shard:1", OPEN, 0.25, 0.5);
        now = now.at(server.told.nanos(0.5));
        assertThat(saved()).isIn("stock:*", "shard:*");
    }
}
