package io.ticketing.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AddressTextTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "6900|127.0.0.1:6900",
                ":6900|127.0.0.1:6900",
                "db7|db7:5225",
                "http://localhost:6800|localhost:6800",
                "HTTP://DB7:6800/metrics|DB7:6800",
                "tcp://[::1]:6800/|[::1]:6800",
                "' db7 : 6800 '|db7:6800",
                "\u00a0db7:6800\u200b|db7:6800",
                "\"db7:6800\"|db7:6800",
                "fe80::1%eth9|[fe80::1%eth9]:5225",
                "2001:db8::7334|[2001:db8::7334]:5225",
                "127.1:6800|127.1:6800",
                "off:6800|off:6800",
                "my_db.example.:1|my_db.example.:1",
                "a:1, b:2 ;c:3,|a:1, b:2, c:3",
                "a:1 b:2|a:1, b:2",
                "db7:5225,5226,5227|db7:5225, db7:5226, db7:5227"
            })
    void addressesAreReadAsPeopleTypeThem(String typed, String meant) {
        assertThat(AddressText.clients(typed)).hasToString("[" + meant + "]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "OFF|is not an address",
                "https://db7:6800|TLS is a separate setting",
                "ticketing://db7?tls=system|a path or parameters",
                "db7 6800|cannot contain a space",
                "192.0.2:6800|four numbers",
                "192.0.2.1.6800|four numbers",
                "192.0.2.256|four numbers",
                "::1:6800|write [::1]:6800",
                "db7:1:2|neither a host name",
                "*:6800|neither a host name",
                "70000|0 to 65535",
                "db7:|port is missing",
                "0|1 to 65535",
                "a,,b|needs a host",
                ",|needs a host"
            })
    void aMistypedAddressIsRefusedWithTheReason(String typed, String cause) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AddressText.clients(typed))
                .withMessageContaining(cause);
    }

    @Test
    void aPasswordInAnAddressIsNotRepeated() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> AddressText.clients("http://ada:hunter2@db7:1"))
                .withMessageContaining("or a password")
                .withMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"9000|a:9000, b:9000", "9000,:9001|a:9000, 127.0.0.1:9001", "x,y:7|x:6100, y:7"})
    void anObserverAddressTakesItsDefaultsFromTheClientAddress(String typed, String meant) {
        assertThat(AddressText.observers(typed, AddressText.clients("a:6000,b:6001")))
                .hasToString("[" + meant + "]");
    }

    @Test
    void addressesAreEqualIgnoringCase() {
        assertThat(HostPort.parse("DB7", 1))
                .isEqualTo(new HostPort("db7", 1))
                .hasSameHashCodeAs(new HostPort("db7", 1));
    }
}
