package io.ticketing.app.console.views.contention.accounts;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.operations.analysis.InsightFixture;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.periods.ContentionRange;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.app.operations.testing.EventScript;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountsViewModelTest {
    private final FakeInsights insights = new FakeInsights();
    private final InsightFixture analysis = new InsightFixture();
    private final EventScript script = new EventScript(1_000 * SECOND);
    private final AccountsViewModel model = new AccountsViewModel(
            insights,
            () -> insights.newest().diagnosis(),
            new NameTable(List.of(new NameRow("order:", "10.0.3.2", new Service("checkout", "payments", "", "")))));

    @BeforeEach
    void twoClientsTakeKeys() {
        script.granted(1, 1, "cart:1").granted(2, 2, "order:1").granted(2, 3, "order:2");
        update();
    }

    private void update() {
        insights.setSnapshot(analysis.see(script.after(2 * SECOND)).at(insights.query(), script.now));
        model.updatePatterns(script.now);
        model.updateClients(script.now);
    }

    private Stream<String> hosts() {
        return model.clients.shown().stream().map(row -> row.value().host());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.2", "Checkout", " payments "})
    void aClientIsFoundByItsAddressServiceOrTeam(String typed) {
        model.filterProperty().set(typed);

        assertThat(hosts()).containsExactly("10.0.3.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ORD", "order:*", "order:77", "payments"})
    void aPatternIsFoundByItsTextAKeyOrItsTeam(String typed) {
        model.filterProperty().set(typed);

        assertThat(model.patterns.shown())
                .extracting(row -> row.value().pattern().text())
                .containsExactly("order:*");
    }

    @Test
    void onlyTheContendedKeysOfTheChosenPatternAreListed() {
        script.busy(3, "cart:1").busy(3, "order:2");
        model.reveal(new Subject.OfPattern(new KeyPattern("order:*")));
        update();

        assertThat(model.keys.shown())
                .extracting(row -> row.value().key().text())
                .containsExactly("order:2");
        assertThat(model.allKeys()).hasSize(2);
    }

    @Test
    void statisticsOfAnotherPeriodAreNotShown() {
        model.rangeProperty().set(ContentionRange.HOUR);
        script.granted(3, 4, "cart:2");
        insights.setSnapshot(analysis.see(script.after(2 * SECOND)).at(InsightQuery.DEFAULT, script.now));
        model.updateClients(script.now);
        assertThat(hosts()).hasSize(2);

        update();
        assertThat(hosts()).hasSize(3);
    }

    @Test
    void aClientWithAFindingComesBeforeOneThatHasCausedMoreWaiting() {
        Scene scene = new Scene();
        scene.clients(3).forEach(client -> client.leasing(90).waiting(600).repeat("report", 25, 0));
        Actor hanging = scene.usuallyHeld("payment", 0.1);
        scene.run(600);
        hanging.take("payment");
        scene.run(1);
        scene.queue(1, "payment");
        scene.run(30);
        insights.setSnapshot(scene.insight());
        model.updateClients(script.now);
        model.updatePatterns(script.now);

        ClientBalance first = model.clients.selected().orElseThrow().value();
        assertThat(model.clients.findingOf(first)).map(Finding::kind).contains(FindingKind.HANGING_HOLDER);
        assertThat(model.patterns.detailed()).contains(new Subject.OfPattern(new KeyPattern("payment")));
    }

    @Test
    void sortedRowsKeepTheirPlacesWhileTheUserPointsAtThem() {
        model.clients.sortBy("REQUESTS", false);
        script.granted(1, 4, "cart:2").granted(1, 5, "cart:3");
        model.clients.touch(script.now + 2 * SECOND);
        update();
        assertThat(hosts()).containsExactly("10.0.3.2", "10.0.3.1");

        update();
        assertThat(hosts()).containsExactly("10.0.3.1", "10.0.3.2");
    }

    @Test
    void aServiceThatIsOpenBecomesTheFilterOfALongRange() {
        model.open(new Subject.OfName("billing"));

        model.rangeProperty().set(ContentionRange.WEEK);

        assertThat(model.filterProperty().get()).isEqualTo("billing");
        assertThat(model.chosenClient()).isEmpty();
        assertThat(model.isClientOpened().getValue()).isFalse();
    }
}
