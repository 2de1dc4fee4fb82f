package io.ticketing.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class IdentityFingerprintTest {
    private static final String DIGITS = "0123456789abcdef".repeat(4);

    @Test
    void sixtyFourDigitsAreThirtyTwoBytesAndAreWrittenAsTheyWereRead() {
        IdentityFingerprint fingerprint = IdentityFingerprint.parse(DIGITS);

        assertThat(fingerprint.bytes()).hasSize(32).startsWith(0x01, 0x23, 0x45, 0x67, 0x89, 0xab, 0xcd, 0xef);
        assertThat(fingerprint).hasToString(DIGITS).isEqualTo(IdentityFingerprint.parse(DIGITS));
        assertThat(fingerprint).isNotEqualTo(IdentityFingerprint.parse("0".repeat(64)));
    }

    @Test
    void aMissingOrBlankVariableGivesNoFingerprint() {
        assertThat(IdentityFingerprint.ofVariable(null)).isEmpty();
        assertThat(IdentityFingerprint.ofVariable(" ")).isEmpty();
        assertThat(IdentityFingerprint.ofVariable(DIGITS + "\n")).contains(IdentityFingerprint.parse(DIGITS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"abc", "ABCDEF", "g", "é"})
    void anInvalidFingerprintIsRefusedWithTheExpectedFormat(String text) {
        String bad = text.length() == 6 ? text + DIGITS.substring(6) : text;

        assertThatThrownBy(() -> IdentityFingerprint.parse(bad))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("64 hex digits in lower case");
    }
}
