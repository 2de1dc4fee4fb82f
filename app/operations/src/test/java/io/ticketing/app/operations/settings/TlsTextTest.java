package io.ticketing.app.operations.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.tls.ClientTls;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class TlsTextTest {
    static Stream<ClientTls> choices() {
        return Stream.of(
                new ClientTls.Off(),
                new ClientTls.SystemRoots(),
                new ClientTls.Insecure(),
                new ClientTls.CaFile(Path.of("/etc/ca: one.pem")));
    }

    @ParameterizedTest
    @MethodSource("choices")
    void aFormattedModeIsParsedBack(ClientTls choice) {
        assertThat(TlsText.parse(TlsText.of(choice))).isEqualTo(choice);
    }

    @Test
    void aMissingValueTurnsTlsOffButATypoDoesNot() {
        assertThat(TlsText.parse(null)).isEqualTo(new ClientTls.Off());
        assertThat(TlsText.parse("maybe")).isEqualTo(new ClientTls.SystemRoots());
        assertThat(TlsText.parse("ca: ")).isEqualTo(new ClientTls.SystemRoots());
        assertThat(TlsText.parse("ca:\0")).isEqualTo(new ClientTls.SystemRoots());
    }
}
