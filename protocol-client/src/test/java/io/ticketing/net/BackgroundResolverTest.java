package io.ticketing.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackgroundResolverTest {
    private final List<Runnable> lookups = new ArrayList<>();
    private final BackgroundResolver resolver = new BackgroundResolver(lookups::add);

    @Test
    void aNameIsNotResolvedOnTheCallingThread() {
        var found = resolver.resolve("localhost", ImmediateEventExecutor.INSTANCE);
        assertThat(found.isDone()).isFalse();

        lookups.forEach(Runnable::run);

        assertThat(found.getNow()).isNotEmpty().allMatch(InetAddress::isLoopbackAddress);
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1"})
    void aNumericAddressTakesNoThread(String host) {
        assertThat(resolver.resolve(host, ImmediateEventExecutor.INSTANCE).isSuccess())
                .isTrue();
        assertThat(lookups).isEmpty();
    }
}
