package io.ticketing.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets every {@code await()} look at once, then less and less often, and for long enough on a busy machine: a minute, or
 * {@code -Dticketing.await.seconds}. JUnit finds it in each module that has these classes on its path.
 */
public final class AwaitDefaults implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Duration.ofSeconds(Long.getLong("ticketing.await.seconds", 60)));
        Awaitility.setDefaultPollInterval((polls, _) -> Duration.ofMillis(Math.min(3L * polls, 100)));
    }
}
