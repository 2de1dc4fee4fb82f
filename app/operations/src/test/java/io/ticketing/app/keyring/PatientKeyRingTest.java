package io.ticketing.app.keyring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ticketing.app.keyring.Trouble.Kind;
import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretText;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class PatientKeyRingTest {
    private static final Entry ENTRY = new Entry(SecretName.CLIENT_TOKEN, "db7:5225");
    private static final Reading SILENT = new Reading.Failed(new Trouble(Kind.SILENT));

    /** Answers when it is let go, like one that waits for a password. */
    private static final class Stuck implements KeyRing {
        private final CountDownLatch go = new CountDownLatch(1);

        @Override
        public Reading read(Entry entry) {
            try {
                go.await();
            } catch (InterruptedException never) {
                throw new IllegalStateException(never);
            }
            return new Reading.Nothing();
        }

        @Override
        public Optional<Trouble> write(Entry entry, SecretText secret) {
            throw new IllegalStateException("a bug in it");
        }

        @Override
        public Optional<Trouble> remove(Entry entry) {
            return Optional.empty();
        }
    }

    @Test
    void oneThatDoesNotAnswerIsGivenUpAndNotAskedAgainUntilItDoes() {
        Stuck stuck = new Stuck();
        KeyRing patient = new PatientKeyRing(() -> stuck, Duration.ofMillis(30));

        assertThat(patient.read(ENTRY)).isEqualTo(SILENT);
        assertThat(patient.remove(ENTRY)).contains(new Trouble(Kind.SILENT));
        stuck.go.countDown();
        await().untilAsserted(() -> assertThat(patient.remove(ENTRY)).isEmpty());
    }

    @Test
    void oneThatFailsInAWayNobodyExpectedRefuses() {
        KeyRing patient = new PatientKeyRing(Stuck::new, Duration.ofSeconds(10));

        assertThat(patient.write(ENTRY, SecretText.of("x")).map(Trouble::kind)).contains(Kind.REFUSED);
    }
}
