package io.ticketing.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Configures Awaitility. Each {@code await()} polls at once and then less and less often. Its timeout is a minute,
 * which is enough on a busy machine, or {@code -Dticketing.await.seconds}. JUnit finds this extension in every module
 * that has these test classes.
 */
public final class AwaitDefaults implements BeforeAllCallback {
    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(Duration.ofSeconds(Long.getLong("ticketing.await.seconds", 60)));
        Awaitility.setDefaultPollInterval((polls, _) -> Duration.ofMillis(Math.min(3L * polls, 100)));
    }
}
