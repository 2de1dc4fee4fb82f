package io.ticketing.app.cli;

import io.ticketing.app.doctor.Findings;
import io.ticketing.app.doctor.Step;
import io.ticketing.app.doctor.Verdict;
import java.util.List;
import java.util.Locale;

/** What the doctor found, in words or as JSON. */
final class DoctorReport {
    private static final int NAME_COLUMNS = 14;

    private final Printer out;

    DoctorReport(Printer out) {
        this.out = out;
    }

    void print(List<Findings> findings) {
        if (out.isJson()) {
            out.document(Printer.object(
                    "outcome",
                    word(worst(findings)),
                    "subjects",
                    findings.stream().map(DoctorReport::object).toList()));
        } else {
            findings.forEach(this::printOne);
            out.line(summary(findings));
        }
    }

    private static Verdict worst(List<Findings> findings) {
        if (sum(findings, Verdict.FAILED) > 0) {
            return Verdict.FAILED;
        }
        return sum(findings, Verdict.WARNED) > 0 ? Verdict.WARNED : Verdict.PASSED;
    }

    private static Object object(Findings one) {
        return Printer.object(
                "subject",
                one.subject(),
                "steps",
                one.steps().stream().map(DoctorReport::object).toList());
    }

    private static Object object(Step step) {
        return Printer.object(
                "step", step.name(), "verdict", word(step.verdict()), "detail", step.detail(), "advice", step.advice());
    }

    private static String word(Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    private void printOne(Findings one) {
        out.line(one.subject());
        one.steps().forEach(this::printStep);
    }

    private void printStep(Step step) {
        out.line("  " + mark(step.verdict()) + " " + Columns.left(step.name(), NAME_COLUMNS) + "  " + step.detail());
        if (!step.advice().isEmpty()) {
            out.line(" ".repeat(NAME_COLUMNS + 9) + "-> " + step.advice());
        }
    }

    private static String mark(Verdict verdict) {
        return switch (verdict) {
            case PASSED -> "ok  ";
            case WARNED -> "warn";
            case FAILED -> "FAIL";
            case SKIPPED -> "-   ";
        };
    }

    private static String summary(List<Findings> findings) {
        return sum(findings, Verdict.PASSED) + " passed, " + sum(findings, Verdict.WARNED) + " with a warning, "
                + sum(findings, Verdict.FAILED) + " failed";
    }

    private static long sum(List<Findings> findings, Verdict verdict) {
        return findings.stream().mapToLong(one -> one.count(verdict)).sum();
    }
}
