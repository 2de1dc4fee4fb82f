package io.ticketing.app.operations.analysis.account;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.Actor;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.columns.Deviation;
import io.ticketing.app.operations.columns.Figure;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountTest {
    private final Scene scene = new Scene();

    private Tally ofHost(String host) {
        return scene.assess().clients().stream()
                .filter(client -> client.host().equals(host))
                .findFirst()
                .orElseThrow()
                .balance()
                .recent();
    }

    private static long seconds(Tally sums, Item item) {
        return Math.round(sums.get(item) / 1e9);
    }

    @ParameterizedTest
    @CsvSource({"MUTEX, 0, 0", "MUTEX, 1, 1", "JOB, 1, 0", "LEADER, 1, 0", "MARKER, 1, 0"})
    void everyTimeoutIsAFailureButRulesCountOnlyThoseOfAMutex(KeyUse use, int wait, int unexpected) {
        scene.declare("ledger", use);
        scene.client().take("ledger");
        scene.run(1);
        scene.client().waiting(wait).take("ledger");
        scene.run(3);
        assertThat(List.of(ofHost("10.0.3.2"), scene.pattern("ledger").balance().recent()))
                .allSatisfy(sums -> {
                    assertThat(sums.requests() - sums.get(Item.GRANTS)).isOne();
                    assertThat(sums.failures()).isEqualTo(wait);
                    assertThat(sums.get(Item.REFUSED_TRIES)).isEqualTo(1 - wait);
                    assertThat(seconds(sums, Item.WAITED_NANOS)).isEqualTo(wait);
                    assertThat(sums.unexpected().failures()).isEqualTo(unexpected);
                    assertThat(sums.unexpected().polls()).isEqualTo(1 - unexpected);
                });
    }

    @ParameterizedTest
    @CsvSource({"0.19, 0", "0.21, 1"})
    void aWaitOfAFifthOfASecondIsADelay(double waited, int delays) {
        scene.client().hold("ledger", 1 + waited);
        scene.run(1);
        scene.queue(1, "ledger");
        scene.run(2);
        assertThat(ofHost("10.0.3.2").get(Item.DELAYS)).isEqualTo(delays);
    }

    @Test
    void aWaitIsSharedAmongTheHoldsThatStoodInItsWay() {
        scene.times(3, 1, _ -> scene.client().hold("ledger", 5));
        scene.run(20);
        assertThat(seconds(ofHost("10.0.3.1"), Item.CAUSED_NANOS)).isEqualTo(4 + 3);
        assertThat(seconds(ofHost("10.0.3.2"), Item.CAUSED_NANOS)).isEqualTo(5);
        assertThat(seconds(ofHost("10.0.3.3"), Item.WAITED_NANOS)).isEqualTo(3 + 5);
    }

    @Test
    void aChainIsChargedToItsRoot() {
        scene.client().hold("ledger", 11);
        scene.run(1);
        scene.client().nest("stock", "ledger");
        scene.run(1);
        scene.queue(1, "stock");
        scene.run(20);
        assertThat(seconds(ofHost("10.0.3.1"), Item.CAUSED_NANOS)).isEqualTo(10 + 9);
        assertThat(seconds(ofHost("10.0.3.2"), Item.CAUSED_NANOS)).isZero();
    }

    @Test
    void aShortChainIsChargedToItsRoot() {
        List<Actor> chain = scene.clients(3);
        scene.times(10, 2, _ -> {
            chain.get(0).hold("ledger", 1);
            chain.get(1).nest("stock", "ledger");
            scene.run(0.2);
            chain.get(2).hold("stock", 0.1);
        });
        assertThat(seconds(ofHost("10.0.3.1"), Item.CAUSED_NANOS)).isEqualTo(9 + 8);
    }

    @Test
    void aWaitFromBeforeTheObservationIsBookedWhileItIsObserved() {
        scene.client().hold("ledger", 40);
        scene.runUnobserved(1);
        scene.queue(1, "ledger");
        scene.runUnobserved(9);
        scene.run(40);
        Tally sums = scene.pattern("ledger").balance().recent();
        assertThat(seconds(sums, Item.CAUSED_NANOS)).isBetween(28L, 40L);
        assertThat(seconds(sums, Item.WAITED_NANOS)).isBetween(28L, 40L);
    }

    @Test
    void theTimeoutsOfStandbysAreShownButMakeNoRowStandOut() {
        scene.declare("primary", KeyUse.LEADER);
        scene.client().leasing(3_600).take("primary");
        Actor standby = scene.client().waiting(5);
        scene.times(200, 1, _ -> standby.hold("other", 0.01));
        scene.times(10, 6, _ -> standby.take("primary"));

        assertThat(scene.assess().diagnosis().scope().served().failures()).isEqualTo(10);
        assertThat(ofHost("10.0.3.2").failures()).isEqualTo(10);
        assertThat(seconds(ofHost("10.0.3.2"), Item.WAITED_NANOS)).isEqualTo(50);
        for (Figure figure : List.of(Figure.FAILURES, Figure.WAITED, Figure.MEAN_WAIT)) {
            assertThat(scene.assess().clients())
                    .allMatch(row -> AccountColumns.BY_CLIENT.deviation(figure, row) == Deviation.NONE);
            assertThat(AccountColumns.BY_PATTERN.deviation(figure, scene.pattern("primary")))
                    .isEqualTo(Deviation.NONE);
        }
    }

    @Test
    void calmIsMeasured() {
        scene.usuallyHeld("ledger", 0.1).hold("ledger", 5);
        scene.run(1);
        scene.times(3, 2, round -> scene.client().waiting(round).hold("ledger", 0.1));
        assertThat(scene.assess().diagnosis().scope().served())
                .extracting(ServiceLevel::grants, ServiceLevel::failures, ServiceLevel::refusedTries)
                .containsExactly(12L, 1L, 1L);
    }

    @Test
    void onlyTheThousandNewestHostsAreKept() {
        scene.times(1_001, 0.002, id -> scene.client().take("order:" + id));
        scene.run(1);
        assertThat(scene.assess().clients())
                .extracting(ClientBalance::host)
                .hasSize(1_000)
                .doesNotContain("10.0.3.1");
    }
}
