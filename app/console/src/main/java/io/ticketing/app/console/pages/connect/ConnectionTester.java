package io.ticketing.app.console.pages.connect;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.support.doctor.CheckResult;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Checks step by step whether a server can be used. It never takes a lock. */
@FunctionalInterface
public interface ConnectionTester {
    /**
     * Starts the checks and returns immediately.
     *
     * @param progress receives each result together with its {@linkplain DoctorResult#subject subject}, on any thread
     * @return a future that completes after the last result
     */
    CompletableFuture<Void> test(Target target, BiConsumer<String, CheckResult> progress);
}
