package io.ticketing.app.operations.output.export;

import static io.ticketing.app.operations.testing.Observed.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.columns.EventColumns;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.WireVersion;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeyAndEventSheetTest {
    private static final long WALL_MILLIS = 1_764_590_400_000L;

    @Test
    void aKeyRowContainsTheHolderAndTheEndOfTheLease() {
        Sheet<?> sheet = KeyColumns.ALL.sheet(
                List.of(Observed.held("@a", -1, 40 * SECOND, List.of(Observed.waiter(9, 18 * SECOND)))),
                new ClockMapping(20 * SECOND, WALL_MILLIS));

        assertThat(ExportedText.csv(sheet))
                .containsExactly(
                        "key,state,fencingToken,owner,connection,address,granted,leaseMillis,leaseRemainingMillis,leaseEnds,"
                                + "wire,waiters,longestWaitMillis,lastRow,setKeys,presence",
                        "'@a,held,18446744073709551615,18446744073709550616,7,10.0.3.15:4000,2025-12-01T12:59:50.000+01:00,30000,"
                                + "20000,2025-12-01T13:00:20.000+01:00,0.3,1,2000,A1,,CONNECTED");
    }

    @ParameterizedTest
    @CsvSource({
        "7, 10.0.3.7:4000, 7, 7, CONNECTED",
        "0, 10.0.3.7:4000, 0, '', GONE",
        "-1, 10.0.3.7:4000, 9223372036854775807, 9223372036854775807, NOT_SEEN",
        "0, '', 0, '', NOT_SEEN"
    })
    void onlyAHolderThatIsGoneHasAnAddressWithoutAConnection(
            long connection, String address, String inJson, String inCsv, String presence) {
        ReportedKey key = Observed.heldBy("k", 5, address, 1, connection, WireVersion.V0_3);
        Sheet<ReportedKey> sheet = KeyColumns.ALL.sheet(List.of(key), new ClockMapping(0, WALL_MILLIS));

        assertThat(new JsonLinesWriter(ZoneOffset.UTC).commandJson(sheet, key))
                .containsEntry("connection", inJson)
                .containsEntry("address", address)
                .containsEntry("presence", presence);
        assertThat(ExportedText.csv(sheet).getLast()).startsWith("k,held,5,1," + inCsv + "," + address + ",");
    }

    @Test
    void aGapIsARowWithItsSize() {
        ReportedEvent event = Observed.granted(18, "k", 5);
        assertThat(ExportedText.csv(EventColumns.ALL.sheet(RowSource.of(List.of(
                        new EventLine.Gap(17, event.wallMillis()),
                        new EventLine.Source("n2", event.wallMillis()),
                        new EventLine.OfEvent(event, "n2"))))))
                .containsExactly(
                        "time,event,row,cause,keys,owner,fencingToken,previousToken,currentToken,connection,address,"
                                + "waitSeconds,leaseSeconds,waitedMillis,heldMillis,sequence,node,missed,requestId,holderAddress,forced",
                        "2025-12-01T13:00:00.018+01:00,NOT_SEEN,,,,,,,,,,,,,,,,17,,,",
                        "2025-12-01T13:00:00.018+01:00,ANOTHER_NODE,,,,,,,,,,,,,,,n2,,,,",
                        "2025-12-01T13:00:00.018+01:00,GRANTED,A1,,k,5000,5,,,7,10.0.3.1:4000,10,30,0,0,18,n2,,,,false");
    }
}
