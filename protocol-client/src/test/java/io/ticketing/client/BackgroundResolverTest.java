package io.ticketing.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.resolver.AddressResolver;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BackgroundResolverTest {
    private final List<Runnable> lookups = new ArrayList<>();
    private final AddressResolver<InetSocketAddress> resolver =
            new BackgroundResolver(lookups::add).getResolver(ImmediateEventExecutor.INSTANCE);

    @Test
    void aNameIsNotLookedUpByWhoAsks() {
        var found = resolver.resolve(InetSocketAddress.createUnresolved("localhost", 5225));
        assertThat(found.isDone()).isFalse();

        lookups.forEach(Runnable::run);

        assertThat(found.getNow().getAddress().isLoopbackAddress()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1", "::1"})
    void aNumericAddressTakesNoThread(String host) {
        assertThat(resolver.resolve(InetSocketAddress.createUnresolved(host, 5225))
                        .isSuccess())
                .isTrue();
        assertThat(lookups).isEmpty();
    }
}
