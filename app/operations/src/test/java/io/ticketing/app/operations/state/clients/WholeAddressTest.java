package io.ticketing.app.operations.state.clients;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class WholeAddressTest {

    @ParameterizedTest
    @CsvSource({
        "127.0.7.7, 127.0.7.7:4000, true",
        "127.0.7.7, 127.0.7.70:4000, false",
        "27.0.7.7, 127.0.7.7:4000, false",
        "' 127.0.7.7: ', 127.0.7.7:4000, true",
        "127.0.7.7:4000, 127.0.7.7:4000, true",
        "127.0.7.7:4000, 127.0.7.7:40001, false",
        "127.0.7.7, billing@127.0.7.7:4000, true",
        "shop@127.0.7.7, billing@127.0.7.7:4000, false",
        "[FD00::7], [fd00::7]:4000, true",
        "[fd00::7], [fd00::70]:4000, false"
    })
    void aWholeAddressMeansOnlyItsHost(String typed, String address, boolean isMeant) {
        assertThat(WholeAddress.of(typed).orElseThrow().includes(address)).isEqualTo(isMeant);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.7.", "127.0", "order:7", "[a]", "1.2.3.4.5", ""})
    void anyOtherTextIsNone(String typed) {
        assertThat(WholeAddress.of(typed)).isEmpty();
    }
}
