package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConnectFailureTest {
    @ParameterizedTest
    @ValueSource(strings = {"Verbindungsaufbau abgelehnt", "Conexión rehusada", "연결이 거부됨"})
    void aRefusalIsRecognizedInAnyLanguage(String words) {
        assertThat(ConnectFailure.isRefusal(new ConnectException(words), 1_000_000))
                .isTrue();
    }

    @Test
    void aTimeoutOrUnreachableHostIsNotARefusalWhateverTheMessage() {
        assertThat(ConnectFailure.isRefusal(new ConnectException("refused.example"), TimeUnit.SECONDS.toNanos(21)))
                .isFalse();
        assertThat(ConnectFailure.isRefusal(new ConnectTimeoutException("refused.example"), 1))
                .isFalse();
        assertThat(ConnectFailure.isRefusal(new NoRouteToHostException("refused.example"), 1))
                .isFalse();
    }
}
