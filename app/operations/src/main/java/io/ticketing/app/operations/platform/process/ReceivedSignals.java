package io.ticketing.app.operations.platform.process;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/**
 * Notes which signals have told this JVM to exit. A shutdown hook learns neither the first signal's name nor that
 * another has followed. The JVM still shuts down as usual. This class is thread-safe.
 */
final class ReceivedSignals {
    private static final int SIGNAL_EXIT_BASE = 128;

    private final Set<String> names = ConcurrentHashMap.newKeySet();

    /** Starts listening, in place of any earlier instance. A signal that the JVM's parent has ignored stays ignored. */
    ReceivedSignals() {
        try {
            for (String name : List.of("HUP", "INT", "TERM")) {
                listenFor(name);
            }
        } catch (ReflectiveOperationException unavailable) {
            LoggerFactory.getLogger(ReceivedSignals.class).debug("This JVM does not report signals.", unavailable);
        }
    }

    /** Uses reflection, because the compiler's warning about {@code sun.misc.Signal} cannot be suppressed. */
    private void listenFor(String name) throws ReflectiveOperationException {
        Class<?> signalType = Class.forName("sun.misc.Signal");
        Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
        Object signal = signalType.getConstructor(String.class).newInstance(name);
        int number = (int) signalType.getMethod("getNumber").invoke(signal);
        Consumer<Object> handler = _ -> {
            names.add(name);
            Runtime.getRuntime().exit(SIGNAL_EXIT_BASE + number);
        };
        var accept = MethodHandles.publicLookup()
                .findVirtual(Consumer.class, "accept", MethodType.methodType(void.class, Object.class));
        Method handle = signalType.getMethod("handle", signalType, handlerType);
        handle.invoke(null, signal, MethodHandleProxies.asInterfaceInstance(handlerType, accept.bindTo(handler)));
    }

    /** Returns the names of the signals so far, such as INT. */
    Set<String> names() {
        return Set.copyOf(names);
    }
}
