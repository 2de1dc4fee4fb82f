package io.ticketing.app.cli.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameRow;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedKey;
import java.util.List;
import org.junit.jupiter.api.Test;

class KeyTableTest {
    @Test
    void cutKeysStayApartEvenIfTheirLettersTakeTwoColumns() {
        String stem = "eu-west/payments/settlement/batch-2026-12-24/서울특별시주문";
        List<ReportedKey> keys = List.of(Observed.held(stem + "1", 7, 0), Observed.held(stem + "2", 7, 0));
        KeyTable table = KeyTable.fitting(keys, 79, NameTable.EMPTY);

        assertThat(table.line(keys.getFirst(), 0)).contains("…", "주문1");
        assertThat(table.line(keys.getLast(), 0)).contains("…", "주문2");
    }

    @Test
    void onAScreenKeysUseTheAvailableWidth() {
        String name = "eu-west/payments/settlement/batch-2026-12-24/customer-1002";
        ReportedKey key = Observed.held(name, 1, 0);

        assertThat(KeyTable.fitting(List.of(key), 160, NameTable.EMPTY).line(key, 0))
                .startsWith(name + " ");
        assertThat(KeyTable.fitting(List.of(key), 120, NameTable.EMPTY).line(key, 0))
                .contains("…")
                .hasSizeBetween(119, 120);
    }

    @Test
    void aTerminalOfEightyColumnsShowsALongTokenInFull() {
        ReportedKey key = Observed.held("eu-west/payments/settlement/batch", 1_030_931_200_005_012L, 0);

        assertThat(KeyTable.fitting(List.of(key), 79, NameTable.EMPTY).line(key, 0))
                .startsWith("eu-west/payments/")
                .endsWith(" 1030931200005012")
                .hasSize(79);
    }

    @Test
    void aShortTokenLeavesItsSpareWidthToTheHolder() {
        assertThat(KeyTable.fitting(List.of(Observed.held("order:42", 7, 0)), 79, NameTable.EMPTY)
                        .header())
                .contains("WAITING TOKEN HOLDER")
                .hasSize(79);
    }

    @Test
    void namesLoseWidthBeforeTheHolderDoes() {
        List<ReportedKey> keys = List.of(Observed.held("order:42", 7, 0));
        NameLookup lookup = new NameTable(List.of(new NameRow("order:", "", new Service("shop", "", "", ""))));

        assertThat(KeyTable.fitting(keys, 120, lookup).line(keys.getFirst(), 0)).endsWith(" shop    -");
        assertThat(KeyTable.fitting(keys, 79, lookup).header())
                .contains("HOLDER")
                .endsWith("ROW");
    }
}
