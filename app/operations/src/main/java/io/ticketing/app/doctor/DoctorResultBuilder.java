package io.ticketing.app.doctor;

import java.util.ArrayList;
import java.util.List;

/** Collects the check results for one server or for the whole cluster, in order. This class is not thread-safe. */
final class DoctorResultBuilder {
    private final String subject;
    private final List<CheckResult> steps = new ArrayList<>();

    DoctorResultBuilder(String subject) {
        this.subject = subject;
    }

    void passed(String name, String detail) {
        steps.add(new CheckResult(name, CheckStatus.PASSED, detail, ""));
    }

    void warned(String name, String detail, String advice) {
        steps.add(new CheckResult(name, CheckStatus.WARNED, detail, advice));
    }

    void failed(String name, String detail, String advice) {
        steps.add(new CheckResult(name, CheckStatus.FAILED, detail, advice));
    }

    void skipped(String name, String why) {
        steps.add(new CheckResult(name, CheckStatus.SKIPPED, why, ""));
    }

    DoctorResult build() {
        return new DoctorResult(subject, steps);
    }
}
