package io.ticketing.app.keyring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.keyring.KeyRingFailure.Kind;
import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class TimeLimitedKeyRingTest {
    private static final SecretId ENTRY = new SecretId(SecretName.CLIENT_TOKEN, "db7:5225");
    private static final KeyRingLookup SILENT = new KeyRingLookup.Failed(new KeyRingFailure(Kind.SILENT));

    /** Answers when it is let go, like one that waits for a password. */
    private static final class Stuck implements KeyRing {
        private final CountDownLatch go = new CountDownLatch(1);

        @Override
        public KeyRingLookup read(SecretId entry) {
            try {
                go.await();
            } catch (InterruptedException never) {
                throw new IllegalStateException(never);
            }
            return new KeyRingLookup.Nothing();
        }

        @Override
        public Optional<KeyRingFailure> write(SecretId entry, SecretText secret) {
            throw new IllegalStateException("a bug in it");
        }

        @Override
        public Optional<KeyRingFailure> remove(SecretId entry) {
            return Optional.empty();
        }
    }

    @Test
    void oneThatDoesNotAnswerIsGivenUpAndNotAskedAgainUntilItDoes() {
        Stuck stuck = new Stuck();
        KeyRing patient = new TimeLimitedKeyRing(() -> stuck, Duration.ofMillis(30));

        assertThat(patient.read(ENTRY)).isEqualTo(SILENT);
        assertThat(patient.remove(ENTRY)).contains(new KeyRingFailure(Kind.SILENT));
        stuck.go.countDown();
        await().untilAsserted(() -> assertThat(patient.remove(ENTRY)).isEmpty());
    }

    @Test
    void oneThatFailsInAWayNobodyExpectedRefuses() {
        KeyRing patient = new TimeLimitedKeyRing(Stuck::new, Duration.ofSeconds(10));

        assertThat(patient.write(ENTRY, SecretText.of("x")).map(KeyRingFailure::kind))
                .contains(Kind.REFUSED);
    }
}
