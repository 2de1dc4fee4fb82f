package io.ticketing.app.console.pages.connect;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.support.doctor.CheckResult;
import io.ticketing.app.operations.support.doctor.CheckStatus;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/** Holds the progress and the results of the latest connection test. Use it only on the JavaFX thread. */
final class ConnectionTestViewModel {
    private final ConnectionTester tester;
    private final Executor fx;
    private final ReadOnlyObjectWrapper<Optional<Report>> report = new ReadOnlyObjectWrapper<>(Optional.empty());
    /** Counts the tests, so that late results of an abandoned test can be ignored. */
    private int currentTest;

    /** The overall result of a test. */
    enum Outcome {
        RUNNING,
        PASSED,
        WARNED,
        FAILED
    }

    /** A finished check of one node, or of the {@linkplain DoctorResult#CLUSTER cluster} as a whole. */
    record Step(String subject, CheckResult result) {}

    /**
     * What a test has found so far.
     *
     * @param nodes the tested client addresses
     * @param steps the checks in the order in which they finished
     * @param isOutdated whether the user has changed the connection settings since the test began
     */
    record Report(List<String> nodes, List<Step> steps, boolean isFinished, boolean isOutdated) {
        Outcome outcome() {
            if (!isFinished) {
                return Outcome.RUNNING;
            }
            if (has(CheckStatus.FAILED)) {
                return Outcome.FAILED;
            }
            return has(CheckStatus.WARNED) ? Outcome.WARNED : Outcome.PASSED;
        }

        private boolean has(CheckStatus verdict) {
            return steps.stream().anyMatch(step -> step.result().verdict() == verdict);
        }

        List<CheckResult> stepsOf(String subject) {
            return steps.stream()
                    .filter(step -> step.subject().equals(subject))
                    .map(Step::result)
                    .toList();
        }

        private Report with(Step next) {
            return new Report(
                    nodes, Stream.concat(steps.stream(), Stream.of(next)).toList(), isFinished, isOutdated);
        }
    }

    ConnectionTestViewModel(ConnectionTester tester, Executor fx) {
        this.tester = tester;
        this.fx = fx;
    }

    /** Returns the report of the latest test, or empty if there is none to show. */
    ReadOnlyObjectProperty<Optional<Report>> reportProperty() {
        return report.getReadOnlyProperty();
    }

    /** Starts a test, which replaces the previous one. */
    void start(Target target) {
        int test = ++currentTest;
        List<String> nodes = target.clients().stream().map(HostPort::toString).toList();
        report.set(Optional.of(new Report(nodes, List.of(), false, false)));
        var _ = tester.test(target, (subject, result) -> update(test, now -> now.with(new Step(subject, result))))
                .whenComplete((_, failure) -> update(test, now -> finished(now, failure)));
    }

    private static Report finished(Report report, @Nullable Throwable failure) {
        Report all = failure == null
                ? report
                : report.with(new Step(
                        report.nodes().getFirst(),
                        new CheckResult("error", CheckStatus.FAILED, Problem.from(failure), Optional.empty())));
        return new Report(all.nodes(), all.steps(), true, all.isOutdated());
    }

    private void update(int test, UnaryOperator<Report> change) {
        fx.execute(() -> {
            if (test == currentTest) {
                report.set(report.get().map(change));
            }
        });
    }

    /** Records that the report no longer describes the settings in the form. */
    void markOutdated() {
        report.set(report.get().map(now -> new Report(now.nodes(), now.steps(), now.isFinished(), true)));
    }

    /** Removes the report. A running test ends by itself within its timeouts. */
    void clear() {
        currentTest++;
        report.set(Optional.empty());
    }
}
