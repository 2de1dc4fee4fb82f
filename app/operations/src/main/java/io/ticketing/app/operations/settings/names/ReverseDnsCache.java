package io.ticketing.app.operations.settings.names;

import io.ticketing.protocol.KeyText;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Resolves addresses to host names in the background, and caches the results, including failures, for a limited time.
 * This class is thread-safe.
 */
public final class ReverseDnsCache {
    static final int MAX_AT_ONCE = 4;
    static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int MAX_REMEMBERED = 10_000;

    private final Function<InetAddress, String> resolver;
    private final Executor background;
    private final LongSupplier nanoTime;
    private final LinkedHashMap<InetAddress, Answer> answers = new LinkedHashMap<>();
    private final Semaphore permits = new Semaphore(MAX_AT_ONCE);

    private record Answer(Optional<String> name, long askedNanos) {}

    /**
     * Creates a cache.
     *
     * @param resolver returns the host name, or the address itself if there is none; it may block for a long time
     */
    public ReverseDnsCache(Function<InetAddress, String> resolver, Executor background, LongSupplier nanoTime) {
        this.resolver = resolver;
        this.background = background;
        this.nanoTime = nanoTime;
    }

    /**
     * Creates a cache that uses the system's resolver. It runs on platform threads, because the native call would pin a
     * virtual thread.
     */
    public static ReverseDnsCache ofSystem() {
        return new ReverseDnsCache(
                InetAddress::getCanonicalHostName,
                task -> Thread.ofPlatform()
                        .name("console-reverse-name")
                        .daemon()
                        .start(task),
                System::nanoTime);
    }

    /**
     * Returns the cached name, and starts a lookup if the name is not cached or has expired. Lookups are not queued: if
     * too many are running, the address is tried again the next time it is shown.
     */
    synchronized Optional<String> of(InetAddress address) {
        long now = nanoTime.getAsLong();
        Answer known = answers.getOrDefault(address, new Answer(Optional.empty(), now - KEPT_NANOS));
        if (now - known.askedNanos() >= KEPT_NANOS && permits.tryAcquire()) {
            remember(address, known.name());
            background.execute(() -> resolve(address));
        }
        return known.name();
    }

    private void resolve(InetAddress address) {
        try {
            remember(
                    address,
                    Optional.of(resolver.apply(address))
                            .filter(name -> !name.equals(address.getHostAddress()))
                            .map(KeyText::escaped));
        } finally {
            permits.release();
        }
    }

    private synchronized void remember(InetAddress address, Optional<String> name) {
        answers.putLast(address, new Answer(name, nanoTime.getAsLong()));
        if (answers.size() > MAX_REMEMBERED) {
            answers.pollFirstEntry();
        }
    }
}
