package io.ticketing.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ticketing.server.config.Listener.Options;
import io.ticketing.server.config.Listener.Retry;
import io.ticketing.server.config.Listener.WaitZero;
import org.junit.jupiter.api.Test;

class ListenerTest {
    @Test
    void aListenerFollowsTheSpecificationUnlessAnOptionIsNamed() {
        assertThat(Listener.parse("0.3=127.0.0.1:6000").options())
                .isEqualTo(new Options(WaitZero.SPECIFICATION, Retry.SPECIFICATION));
        assertThat(Listener.parse("0.3=127.0.0.1:6000,retry=specification")).hasToString("0.3=127.0.0.1:6000");
        assertThat(Listener.parse("0.3=127.0.0.1:6000,retry=reclaim").options())
                .isEqualTo(new Options(WaitZero.SPECIFICATION, Retry.RECLAIM));
    }

    @Test
    void optionsMayBeInAnyOrderAndSurviveBinding() {
        Listener listener = Listener.parse("0.3=127.0.0.1:0, retry=reclaim, wait-zero=forever");

        assertThat(listener.boundTo(6000)).hasToString("0.3=127.0.0.1:6000,wait-zero=forever,retry=reclaim");
        assertThat(Listener.parse(listener.toString())).isEqualTo(listener);
    }

    @Test
    void retryIsRefusedOnWire04AndWithAnUnknownValue() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Listener.parse("0.4=127.0.0.1:6000,retry=reclaim"))
                .withMessageContaining("Only a 0.3 listener has the option retry");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Listener.parse("0.3=127.0.0.1:6000,retry=on"))
                .withMessage("retry must be \"reclaim\" or \"specification\", not \"on\".");
    }
}
