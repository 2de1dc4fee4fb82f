package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The programs of one open tunnel, each with its {@link Supervisor}. This class is thread-safe. */
final class Supervisors implements AutoCloseable {
    /** A server chooses the addresses that it advertises, so it must not be able to start any number of programs. */
    static final int MAX_PROGRAMS = 32;

    private final TunnelOptions options;
    private final TunnelPrompts prompts;
    private final Map<Object, Supervisor> byKey = new HashMap<>();
    private boolean isClosed;

    Supervisors(TunnelOptions options, TunnelPrompts prompts) {
        this.options = options;
        this.prompts = prompts;
    }

    /**
     * Returns the program for a key once it listens.
     *
     * @param program describes the program when the key is first used. It may throw {@link InvalidValue}
     */
    synchronized CompletionStage<TunnelProcess> listening(Object key, Supplier<TunnelProgram> program) {
        if (isClosed) {
            return CompletableFuture.failedFuture(Supervisor.closed());
        }
        if (byKey.size() >= MAX_PROGRAMS && !byKey.containsKey(key)) {
            return CompletableFuture.failedFuture(TunnelFailure.permanent(AppProblem.of("tunnel.limit", MAX_PROGRAMS)));
        }
        try {
            return byKey.computeIfAbsent(key, _ -> new Supervisor(program.get(), options, prompts))
                    .listening();
        } catch (InvalidValue unsafe) {
            return CompletableFuture.failedFuture(TunnelFailure.permanent(unsafe.problem()));
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        byKey.values().forEach(Supervisor::close);
    }
}
