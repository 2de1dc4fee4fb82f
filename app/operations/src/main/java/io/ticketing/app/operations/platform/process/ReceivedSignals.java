package io.ticketing.app.operations.platform.process;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Notes which signals have told this JVM to exit. A shutdown hook learns neither the first signal's name nor that
 * another has followed. The JVM still shuts down as usual. This class is thread-safe.
 */
final class ReceivedSignals {
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /** Starts listening, in place of any earlier instance. A signal that the JVM's parent has ignored stays ignored. */
    ReceivedSignals() {
        for (String name : List.of("HUP", "INT", "TERM")) {
            Signals.handle(name, exitCode -> {
                names.add(name);
                Runtime.getRuntime().exit(exitCode);
            });
        }
    }

    /** Returns the names of the signals so far, such as INT. */
    Set<String> names() {
        return Set.copyOf(names);
    }
}
