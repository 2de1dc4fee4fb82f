package io.ticketing.app.operations.state.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObservedHolder;
import io.ticketing.protocol.WireVersion;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClientIdTest {
    private static ObservedHolder holder(long token, String address, long connection, long series) {
        return new ObservedHolder(token, (series << 32) + 1, connection, address, 0, 0, 0, WireVersion.V0_3);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "one connection,                  h:1,   5, 0, h:1,   5, 8, true,  true",
        "one closed connection,           h:1,   0, 7, h:1,   0, 7, true,  true",
        "a closed port with small owners, h:1,   0, 0, h:1,   0, 0, false, true",
        "a closed port with two series,   h:1,   0, 7, h:1,   0, 8, false, true",
        "a port that a sibling reuses,    h:1,   0, 7, h:1,   6, 7, false, true",
        "a port that a stranger reuses,   h:1,   0, 7, h:1,   6, 8, false, false",
        "one series on one host,          h:1,   5, 7, h:2,   6, 7, false, true",
        "one series on two hosts,         h:1,   5, 7, g:1,   6, 7, false, false",
        "one series with two names,       a@h:1, 5, 7, b@h:2, 6, 7, false, false",
        "one small owner on one host,     h:1,   5, 0, h:2,   6, 0, false, false",
        "no address,                      '',    0, 7, '',    0, 7, false, false"
    })
    void twoHoldersAreSurelyOrProbablyOneClient(
            String situation,
            String address,
            long connection,
            long series,
            String otherAddress,
            long otherConnection,
            long otherSeries,
            boolean isSure,
            boolean isProbable) {
        ClientId one = ClientId.of(holder(1, address, connection, series));
        ClientId other = ClientId.of(holder(2, otherAddress, otherConnection, otherSeries));

        assertThat(one.isSurely(other))
                .as(situation)
                .isEqualTo(other.isSurely(one))
                .isEqualTo(isSure);
        assertThat(one.isProbably(other))
                .as(situation)
                .isEqualTo(other.isProbably(one))
                .isEqualTo(isProbable);
    }
}
