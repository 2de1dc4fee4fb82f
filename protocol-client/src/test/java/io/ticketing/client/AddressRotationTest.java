package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.AddressText;
import org.junit.jupiter.api.Test;

class AddressRotationTest {
    @Test
    void aLeaderIsFoundAmongAddressesThatWereTypedInUpperCase() {
        AddressRotation rotation = new AddressRotation(AddressText.clients("DB7,DB8,DB9"));

        assertThat(rotation.prefer("db8:5225")).isTrue();
        assertThat(rotation.current()).hasToString("DB8:5225");
    }
}
