package io.ticketing.server.observer;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.WireVersion;
import io.ticketing.server.auth.Credential;
import io.ticketing.server.config.LockLimits;
import io.ticketing.server.lock.Command;
import io.ticketing.server.lock.LockTable;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionInfo;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwnerSeriesTest {
    private static final long OWNER = 7L << 32;

    private final OwnerSeries series = new OwnerSeries();

    @Test
    void aClientIsFoundOnAnyOfItsConnectionsWhileThatIsOpen() {
        series.acquired(1, OWNER + 1);
        assertThat(series.connectionOf(OWNER)).isEqualTo(1);
        assertThat(series.takeChanged()).containsExactly(7L);
        series.closed(1);
        assertThat(series.connectionOf(OWNER)).isZero();
        assertThat(series.takeChanged()).containsExactly(7L);
        series.acquired(2, OWNER + 2);
        assertThat(series.connectionOf(OWNER)).isEqualTo(2);
    }

    @Test
    void neitherAnotherClientNorAnOwnerChosenByHandIsTakenForTheHolder() {
        series.acquired(1, 2 * OWNER);
        series.acquired(2, 5);
        assertThat(series.connectionOf(OWNER)).isZero();
        assertThat(series.connectionOf(5)).isZero();
    }

    @ParameterizedTest
    @CsvSource({"V0_3, 7", "V0_4, 0"})
    void onlyClientChosenOwnersIdentifyAClient(WireVersion wire, long found) {
        ConnectionNames names = new ConnectionNames();
        LockTable table = new LockTable(LockLimits.DEFAULT, 0, List.of(), _ -> {});
        names.onStateReplaced(table, 0);
        names.onConnectionOpened(new ConnectionInfo(7, HostPort.DEFAULT, wire, Credential.NONE), 0);
        names.onCommand(new Command.Acquire(new Requester(7, 1), KeySet.of(Key.of("k")), OWNER + 1, 0, 1), 0);
        assertThat(names.series().connectionOf(OWNER)).isEqualTo(found);
    }
}
