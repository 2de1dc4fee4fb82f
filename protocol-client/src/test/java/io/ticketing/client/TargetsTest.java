package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.AddressText;
import org.junit.jupiter.api.Test;

class TargetsTest {
    @Test
    void aLeaderIsFoundAmongAddressesThatWereTypedInUpperCase() {
        Targets targets = new Targets(AddressText.clients("DB7,DB8,DB9"));

        assertThat(targets.prefer("db8:5225")).isTrue();
        assertThat(targets.current()).hasToString("DB8:5225");
    }
}
