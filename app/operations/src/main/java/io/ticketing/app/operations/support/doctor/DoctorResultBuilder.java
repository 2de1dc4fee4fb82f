package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Collects the check results for one server or for the whole cluster, in order. This class is not thread-safe. */
final class DoctorResultBuilder {
    private final String subject;
    private final CheckStatus ofFailure;
    private final List<CheckResult> steps = new ArrayList<>();
    private final BiConsumer<String, CheckResult> progress;

    /** Creates a builder that also passes each result, together with the subject, to {@code progress}. */
    DoctorResultBuilder(String subject, BiConsumer<String, CheckResult> progress) {
        this(subject, progress, CheckStatus.FAILED);
    }

    /** Creates a builder that records each failure with another verdict. */
    DoctorResultBuilder(String subject, BiConsumer<String, CheckResult> progress, CheckStatus ofFailure) {
        this.subject = subject;
        this.progress = progress;
        this.ofFailure = ofFailure;
    }

    void passed(String name, Problem finding) {
        add(new CheckResult(name, CheckStatus.PASSED, finding, Optional.empty()));
    }

    void warned(String name, Problem finding, Problem remedy) {
        add(new CheckResult(name, CheckStatus.WARNED, finding, Optional.of(remedy)));
    }

    void failed(String name, Problem finding, Problem remedy) {
        failed(name, finding, Optional.of(remedy));
    }

    void failed(String name, Problem finding, Optional<Problem> remedy) {
        add(new CheckResult(name, ofFailure, finding, remedy));
    }

    void skipped(String name, Problem reason) {
        add(new CheckResult(name, CheckStatus.SKIPPED, reason, Optional.empty()));
    }

    /** Records a check of something optional that has not been set up, and how to set it up. */
    void notSetUp(String name, Problem finding, Problem remedy) {
        add(new CheckResult(name, CheckStatus.SKIPPED, finding, Optional.of(remedy)));
    }

    /** Records a check that was skipped because it would send a request to a read-only server. */
    void skippedAsReadOnly(String name) {
        skipped(name, AppProblem.of("doctor.readonly"));
    }

    private void add(CheckResult step) {
        steps.add(step);
        progress.accept(subject, step);
    }

    DoctorResult build() {
        return new DoctorResult(subject, steps);
    }
}
