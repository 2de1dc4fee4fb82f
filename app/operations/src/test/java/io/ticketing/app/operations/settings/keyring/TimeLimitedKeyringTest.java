package io.ticketing.app.operations.settings.keyring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class TimeLimitedKeyringTest {
    private static final SecretId ENTRY = new SecretId(SecretName.CLIENT_TOKEN, "db7:5225");

    /** A keyring that blocks until the test releases it, like one that waits for a password. */
    private static final class Stuck implements Keyring {
        private final CountDownLatch go = new CountDownLatch(1);

        @Override
        public Optional<SecretText> read(SecretId entry) {
            try {
                go.await();
            } catch (InterruptedException never) {
                throw new IllegalStateException(never);
            }
            return Optional.empty();
        }

        @Override
        public void write(SecretId entry, SecretText secret) {
            throw new IllegalStateException("a bug in it");
        }

        @Override
        public void remove(SecretId entry) {}
    }

    @Test
    void aHangingCallTimesOutAndLaterCallsFailUntilItReturns() {
        Stuck stuck = new Stuck();
        Keyring patient = new TimeLimitedKeyring(() -> stuck, Duration.ofMillis(30));

        assertThat(FakeKeyring.codeOf(() -> patient.read(ENTRY))).isEqualTo("keyring.silent");
        assertThat(FakeKeyring.codeOf(() -> patient.remove(ENTRY))).isEqualTo("keyring.silent");
        stuck.go.countDown();
        await().ignoreException(KeyringException.class).untilAsserted(() -> patient.remove(ENTRY));
    }

    @Test
    void anUnexpectedExceptionIsReportedAsARefusal() {
        Keyring patient = new TimeLimitedKeyring(Stuck::new, Duration.ofSeconds(10));

        assertThat(FakeKeyring.codeOf(() -> patient.write(ENTRY, SecretText.of("x"))))
                .isEqualTo("keyring.refused");
    }
}
