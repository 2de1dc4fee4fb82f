package io.ticketing.app.names;

import io.ticketing.protocol.KeyText;
import java.net.InetAddress;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** The host names of addresses, asked for in the background and remembered for a while, failures too. Any thread. */
public final class ReverseNames {
    static final int MAX_AT_ONCE = 4;
    static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(10);
    private static final int MAX_REMEMBERED = 10_000;

    private final Function<InetAddress, String> resolver;
    private final Executor background;
    private final LongSupplier nanoTime;
    private final LinkedHashMap<InetAddress, Answer> answers = new LinkedHashMap<>();
    private final Semaphore places = new Semaphore(MAX_AT_ONCE);

    private record Answer(Optional<String> name, long askedNanos) {}

    /** @param resolver may take long; gives the address itself where it has no name */
    public ReverseNames(Function<InetAddress, String> resolver, Executor background, LongSupplier nanoTime) {
        this.resolver = resolver;
        this.background = background;
        this.nanoTime = nanoTime;
    }

    /** By the system's resolver, whose native call would pin a virtual thread. */
    public static ReverseNames ofSystem() {
        return new ReverseNames(
                InetAddress::getCanonicalHostName,
                task -> Thread.ofPlatform()
                        .name("console-reverse-name")
                        .daemon()
                        .start(task),
                System::nanoTime);
    }

    /** What is known by now. Nothing is queued: an address that finds no free place is asked for when it is shown again. */
    synchronized Optional<String> of(InetAddress address) {
        long now = nanoTime.getAsLong();
        Answer known = answers.getOrDefault(address, new Answer(Optional.empty(), now - KEPT_NANOS));
        if (now - known.askedNanos() >= KEPT_NANOS && places.tryAcquire()) {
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
            places.release();
        }
    }

    private synchronized void remember(InetAddress address, Optional<String> name) {
        answers.putLast(address, new Answer(name, nanoTime.getAsLong()));
        if (answers.size() > MAX_REMEMBERED) {
            answers.pollFirstEntry();
        }
    }
}
