package io.ticketing.app.operations.platform.process;

import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import org.slf4j.LoggerFactory;

/** Installs signal handlers. It uses reflection, because the warning about {@code sun.misc.Signal} cannot be suppressed. */
final class Signals {
    private static final int SIGNAL_EXIT_BASE = 128;

    private Signals() {}

    /**
     * Replaces the JVM's own reaction to a signal, if this system has that signal. A signal that the JVM's parent has
     * ignored stays ignored.
     *
     * @param name the signal's name, such as INT
     * @param handler runs on a new thread for each signal, and gets the exit code that is usual after it
     */
    static void handle(String name, IntConsumer handler) {
        try {
            Class<?> signalType = Class.forName("sun.misc.Signal");
            Class<?> handlerType = Class.forName("sun.misc.SignalHandler");
            Object signal = signalType.getConstructor(String.class).newInstance(name);
            int number = (int) signalType.getMethod("getNumber").invoke(signal);
            Consumer<Object> received = _ -> handler.accept(SIGNAL_EXIT_BASE + number);
            var accept = MethodHandles.publicLookup()
                    .findVirtual(Consumer.class, "accept", MethodType.methodType(void.class, Object.class));
            Method handle = signalType.getMethod("handle", signalType, handlerType);
            handle.invoke(null, signal, MethodHandleProxies.asInterfaceInstance(handlerType, accept.bindTo(received)));
        } catch (ReflectiveOperationException unavailable) {
            LoggerFactory.getLogger(Signals.class).debug("This JVM does not report SIG{}.", name, unavailable);
        }
    }
}
