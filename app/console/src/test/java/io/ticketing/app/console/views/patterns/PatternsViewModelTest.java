package io.ticketing.app.console.views.patterns;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.console.testing.FakeInsights;
import io.ticketing.app.operations.analysis.InsightFixture;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.testing.EventScript;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PatternsViewModelTest {
    private final FakeInsights insights = new FakeInsights();
    private final InsightFixture analysis = new InsightFixture();
    private final EventScript script = new EventScript(1_000 * SECOND);
    private final PatternsViewModel model = new PatternsViewModel(
            insights,
            new NameTable(List.of(new NameRow("order:", "10.0.3.2", new Service("checkout", "payments", "", "")))));

    @BeforeEach
    void twoClientsTakeKeys() {
        script.granted(1, 1, "cart:1").granted(2, 2, "order:1").granted(2, 3, "order:2");
        update();
    }

    private void update() {
        insights.setSnapshot(analysis.see(script.after(2 * SECOND)).at(insights.query(), script.now));
        Stream.of(PatternsViewModel.Part.values()).forEach(part -> model.update(part, script.now));
    }

    private Stream<String> hosts() {
        return model.clients.shown().stream().map(row -> row.value().host());
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.2", "Checkout", " payments "})
    void aClientIsFoundByItsAddressServiceOrTeam(String typed) {
        model.filter(typed);

        assertThat(hosts()).containsExactly("10.0.3.2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ORD", "order:*", "order:77", "payments"})
    void aPatternIsFoundByItsTextAKeyOrItsTeam(String typed) {
        model.filter(typed);

        assertThat(model.patterns.shown())
                .extracting(row -> row.value().pattern().text())
                .containsExactly("order:*");
        assertThat(model.leases.shown()).hasSize(1);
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
}
