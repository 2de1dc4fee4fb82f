package io.ticketing.app.system.verdicts;

import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ticketing.testing.TestPorts;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DynamicTest;

/** Chooses and plays drills as the properties {@code ticketing.drills.variants}, {@code times} and {@code parallel} say. */
public final class ChosenDrills implements AutoCloseable {
    private static final String DEFAULT_VARIANTS = "python-correct$";

    /** The ports of this many clusters fit between each other in the block of {@link TestPorts}. */
    private static final int MAX_PARALLEL = 4;

    private static final int PORT_STEP = 20;

    private final BlockingQueue<Integer> freePorts = new LinkedBlockingQueue<>();

    private final ExecutorService threads =
            Executors.newFixedThreadPool(Integer.getInteger("ticketing.drills.parallel", 1));

    /** Plays one drill on a cluster whose ports begin at the given one, and checks its result. */
    public interface Drill {
        void playAndCheck(int port) throws Exception;
    }

    public ChosenDrills() {
        for (int i = 0; i < MAX_PARALLEL; i++) {
            freePorts.add(TestPorts.first() + i * PORT_STEP);
        }
    }

    static Pattern pattern() {
        return Pattern.compile(System.getProperty("ticketing.drills.variants", DEFAULT_VARIANTS));
    }

    /** Returns the chosen variants, each as often as it is to be played. */
    public static <T> List<T> among(List<T> variants, Function<T, String> name) {
        List<T> chosen = variants.stream()
                .filter(variant -> pattern().matcher(name.apply(variant)).find())
                .toList();
        return Collections.nCopies(Integer.getInteger("ticketing.drills.times", 1), chosen).stream()
                .flatMap(List::stream)
                .toList();
    }

    /** Queues the drill at once, and returns a test that waits for it. */
    public DynamicTest start(String name, Drill drill) {
        Future<?> played = threads.submit(() -> {
            int port = freePorts.take();
            try {
                drill.playAndCheck(port);
                return null;
            } finally {
                freePorts.add(port);
            }
        });
        return dynamicTest(name, () -> {
            try {
                played.get();
            } catch (ExecutionException failed) {
                // JUnit tells a failure from a skipped test by the exception's type.
                throw failed.getCause();
            }
        });
    }

    /** Waits for the drills that are still running or queued. */
    @Override
    public void close() {
        threads.close();
    }
}
