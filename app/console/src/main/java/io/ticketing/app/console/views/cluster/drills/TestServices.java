package io.ticketing.app.console.views.cluster.drills;

import io.ticketing.app.drills.byhand.TestFiles;
import io.ticketing.app.operations.action.Intent;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What a test by hand needs of its window.
 *
 * @param intents must be called on the JavaFX thread
 * @param owners makes up the owners of acquires
 * @param background runs work that may block for minutes
 * @param fx runs tasks on the JavaFX thread
 */
public record TestServices(
        Consumer<Intent> intents, LongSupplier owners, TestFiles files, Executor background, Executor fx) {}
