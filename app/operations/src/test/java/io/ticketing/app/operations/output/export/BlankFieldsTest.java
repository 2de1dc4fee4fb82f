package io.ticketing.app.operations.output.export;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.observer.ObservedEvent;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.io.IOException;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the empty fields that the JSON output of commands includes but exported files omit. The two formats have
 * differed since the first release, and scripts rely on both.
 */
class BlankFieldsTest {
    private static final ClockMapping NOW = new ClockMapping(0, 0);
    private static final Key KEY = Key.of("a");

    @Test
    void aHolderWithoutConnectionAndAddressHasBothInCommandsAndNeitherInExports() throws IOException {
        ObservedHolder holder = new ObservedHolder(5, 1, 0, "", 1, 1, 0, WireVersion.V0_3);
        ReportedKey key =
                new ReportedKey(KEY, ObservedKey.Holding.HELD, holder, 0, 0, 0, MatrixRow.A1, List.of(), List.of());
        assertThat(KeyColumns.ALL.json(NOW, NameTable.EMPTY).apply(key))
                .containsEntry("connection", "0")
                .containsEntry("address", "");
        assertThat(exported(KeyColumns.ALL.sheet(List.of(key), NOW)))
                .contains("\"fencingToken\":\"5\"")
                .doesNotContain("connection", "address");
    }

    @Test
    void anExpiryHasAnEmptyAddressInCommandsAndNoneInExports() throws IOException {
        ReportedEvent expiry = new ReportedEvent(
                1,
                ObservedEvent.Kind.EXPIRED,
                MatrixRow.EXPIRY,
                null,
                0,
                1,
                List.of(KEY),
                1,
                5,
                0,
                0,
                "",
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                WireVersion.V0_3);
        assertThat(EventColumns.json(expiry, "", NameTable.EMPTY)).containsEntry("address", "");
        assertThat(exported(EventColumns.ALL.sheet(List.of(new EventLine.OfEvent(expiry, "")), NOW)))
                .contains("EXPIRED")
                .doesNotContain("address");
    }

    private static String exported(Sheet<?> sheet) throws IOException {
        StringWriter text = new StringWriter();
        new JsonLinesWriter(ZoneOffset.UTC).write(sheet, text);
        return text.toString();
    }
}
