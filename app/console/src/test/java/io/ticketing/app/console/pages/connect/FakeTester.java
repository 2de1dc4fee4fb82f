package io.ticketing.app.console.pages.connect;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.support.doctor.CheckResult;
import io.ticketing.app.operations.support.doctor.CheckStatus;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** Records the connection tests that were started, and lets a test supply their results. */
final class FakeTester implements ConnectionTester {
    final List<Run> runs = new ArrayList<>();

    record Run(Target target, BiConsumer<String, CheckResult> progress, CompletableFuture<Void> end) {
        void report(String step, CheckStatus verdict) {
            progress.accept(
                    target.client().toString(),
                    new CheckResult(step, verdict, Problem.verbatim(step), Optional.empty()));
        }
    }

    @Override
    public CompletableFuture<Void> test(Target target, BiConsumer<String, CheckResult> progress) {
        runs.add(new Run(target, progress, new CompletableFuture<>()));
        return runs.getLast().end();
    }
}
