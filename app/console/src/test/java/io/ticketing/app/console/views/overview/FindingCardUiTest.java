package io.ticketing.app.console.views.overview;

import static io.ticketing.app.console.testing.UiRobot.onFx;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.ConsoleTestBase;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.Labeled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("window")
class FindingCardUiTest extends ConsoleTestBase {
    private final OverviewRoutes nowhere = new OverviewRoutes(
            _ -> {},
            _ -> {},
            _ -> true,
            _ -> {},
            (_, _) -> {},
            _ -> false,
            (_, _, _) -> {},
            () -> {},
            new IncidentChoice(this::situation, new SimpleObjectProperty<>(OverviewRange.HOUR)),
            Optional.empty());

    private final JournalScene server = new JournalScene(true);

    @Test
    void aCardOffersDetailsOnlyIfItHasSome() {
        assertThat(offersDetails(server.told.ofNodes(FindingKind.SLOW_DISK, Severity.WARNING, "n0")))
                .isFalse();
        assertThat(offersDetails(TestFindings.withStep(new NextStep.ShowNodes())))
                .isTrue();
    }

    @Test
    void theToolbarSavesTheIncidentWhoseDetailsWereOpened() {
        server.told
                .watched(-60, 0)
                .incident("cart:7", IncidentRecord.State.OPEN, -20, 0)
                .incident("stock:3", IncidentRecord.State.OPEN, -9, 0);
        OverviewSnapshot snapshot = situation();
        Trouble second = snapshot.troubles().get(1);

        ReportTopic topic = onFx(() -> {
            FindingCard card = new FindingCard(second, snapshot, nowhere);
            ((ButtonBase) card.lookup("#finding-open")).fire();
            return nowhere.choice().topic();
        });

        assertThat(topic).isEqualTo(new ReportTopic.OfIncident(second.row().orElseThrow()));
    }

    @Test
    void aCardListsTheFirstCauseAndTheLatestThreeAndItsDetailsAll() {
        Finding finding = server.told.ended(FindingKind.HOT_KEY, "cart:7", -20, -10);
        List<IncidentRowFormatter.Cause> causes = Stream.of("a", "b", "c", "d", "e", "f")
                .map(title -> new IncidentRowFormatter.Cause(finding, title, "", LinkedText.EMPTY, "", List.of()))
                .toList();
        Function<Boolean, String> listed = isDetailed -> onFx(() -> {
            CauseList list = new CauseList();
            list.show(causes, finding, isDetailed);
            return list.lookupAll(".cause-heading").stream()
                    .map(heading -> ((Labeled) heading).getText().substring(0, 1))
                    .sorted()
                    .collect(Collectors.joining());
        });

        assertThat(listed.apply(false)).isEqualTo("1456");
        assertThat(listed.apply(true)).isEqualTo("123456");
    }

    private OverviewSnapshot situation() {
        return server.read().at(JournalScene.NOW);
    }

    private boolean offersDetails(Finding finding) {
        OverviewSnapshot snapshot = situation();
        Trouble trouble = Trouble.of(finding, List.of());
        return onFx(() -> {
            FindingCard card = new FindingCard(trouble, snapshot, nowhere);
            card.show(trouble, snapshot, HeadlineSentence.NONE);
            return card.lookup("#finding-open").isVisible();
        });
    }
}
