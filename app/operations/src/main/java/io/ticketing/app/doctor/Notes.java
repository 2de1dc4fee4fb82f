package io.ticketing.app.doctor;

import java.util.ArrayList;
import java.util.List;

/** Writes down the steps of one subject in their order. Used by one thread. */
final class Notes {
    private final String subject;
    private final List<Step> steps = new ArrayList<>();

    Notes(String subject) {
        this.subject = subject;
    }

    void passed(String name, String detail) {
        steps.add(new Step(name, Verdict.PASSED, detail, ""));
    }

    void warned(String name, String detail, String advice) {
        steps.add(new Step(name, Verdict.WARNED, detail, advice));
    }

    void failed(String name, String detail, String advice) {
        steps.add(new Step(name, Verdict.FAILED, detail, advice));
    }

    void skipped(String name, String why) {
        steps.add(new Step(name, Verdict.SKIPPED, why, ""));
    }

    Findings findings() {
        return new Findings(subject, steps);
    }
}
