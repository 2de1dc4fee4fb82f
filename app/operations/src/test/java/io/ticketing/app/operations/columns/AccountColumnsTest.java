package io.ticketing.app.operations.columns;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccountColumnsTest {
    private final AccountColumns<ClientBalance> columns = AccountColumns.BY_CLIENT;

    private static ClientBalance client(String host, Item item, long recent, long usual) {
        return new ClientBalance(host, balance(Tally.of(Map.of(item, recent)), Tally.of(Map.of(item, usual))));
    }

    private Map<String, Object> json(ClientBalance row) {
        return columns.json(new ClockMapping(0, 0), NameTable.EMPTY).apply(row);
    }

    @Test
    void aFigureStandsBesideItsUsualValue() {
        ClientBalance row = client("billing@10.0.3.1", Item.TIMEOUTS, 12, 1);

        assertThat(columns.get("address").text(row, 0, NameTable.EMPTY)).isEqualTo("billing (10.0.3.1)");
        assertThat(columns.get("FAILURES").text(row, 0)).isEqualTo("! 12 (1)");
        assertThat(json(row))
                .containsEntry("address", "10.0.3.1")
                .containsEntry("addressTokenName", "billing")
                .containsEntry("failures", 12L)
                .containsEntry("usualFailures", 1L)
                .containsEntry("unusual", List.of("failures"));
    }

    @ParameterizedTest
    @CsvSource({"179, NONE", "1000, WORSE"})
    void theLongerHoldsOfAHostStandOutOnlyIfOthersWaitForThem(long causedMillis, Deviation expected) {
        Tally recent = Tally.of(Map.of(
                Item.RELEASES, 10L, Item.HELD_NANOS, 27 * SECOND, Item.CAUSED_NANOS, causedMillis * SECOND / 1_000));
        Tally usual = Tally.of(Map.of(Item.RELEASES, 10L, Item.HELD_NANOS, 2 * SECOND));

        assertThat(columns.deviation(Figure.MEAN_HOLD, new ClientBalance("web", balance(recent, usual))))
                .isEqualTo(expected);
    }

    @Test
    void whatIsUnknownDoesNotLookLikeZero() {
        ClientBalance row = new ClientBalance("", new Balance(Tally.of(Map.of()), Optional.empty(), Optional.empty()));

        assertThat(columns.get("address").text(row, 0, NameTable.EMPTY)).isEqualTo("(address unknown)");
        assertThat(columns.get("FAILURES").text(row, 0)).isEqualTo("0 (?)");
        assertThat(columns.get("MEAN_HOLD").text(row, 0)).isEqualTo("- (?)");
        assertThat(json(row)).containsKey("failures").doesNotContainKeys("usualFailures", "meanHoldMillis");
    }

    @Test
    void theCauseComesBeforeItsVictimsAndTheyBeforeTheCalm() {
        Stream<ClientBalance> rows = Stream.of(
                client("calm", Item.GRANTS, 9, 9),
                client("steady", Item.CAUSED_NANOS, 90 * SECOND, 90 * SECOND),
                client("hurt", Item.WAITED_NANOS, 60 * SECOND, SECOND),
                client("slow", Item.CAUSED_NANOS, 60 * SECOND, SECOND));

        assertThat(rows.sorted(columns.worstFirst()))
                .extracting(ClientBalance::host)
                .containsExactly("slow", "hurt", "steady", "calm");
    }

    private static Balance balance(Tally recent, Tally usual) {
        return new Balance(recent, Optional.of(usual), Optional.of(usual));
    }
}
