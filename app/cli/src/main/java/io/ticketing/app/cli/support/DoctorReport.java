package io.ticketing.app.cli.support;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.support.doctor.CheckResult;
import io.ticketing.app.operations.support.doctor.CheckStatus;
import io.ticketing.app.operations.support.doctor.DoctorResult;
import java.util.List;
import java.util.Locale;

/** Prints the results of {@code ticketing doctor} as text or JSON. */
final class DoctorReport {
    private static final int NAME_COLUMNS = 14;

    private final Printer out;

    DoctorReport(Printer out) {
        this.out = out;
    }

    void print(List<DoctorResult> diagnoses) {
        if (out.isJson()) {
            out.document(Printer.object(
                    "outcome",
                    statusName(worst(diagnoses)),
                    "subjects",
                    diagnoses.stream().map(DoctorReport::object).toList()));
        } else {
            diagnoses.forEach(this::printOne);
            out.line(summary(diagnoses));
        }
    }

    private static CheckStatus worst(List<DoctorResult> diagnoses) {
        if (sum(diagnoses, CheckStatus.FAILED) > 0) {
            return CheckStatus.FAILED;
        }
        return sum(diagnoses, CheckStatus.WARNED) > 0 ? CheckStatus.WARNED : CheckStatus.PASSED;
    }

    private static Object object(DoctorResult one) {
        return Printer.object(
                "subject",
                one.subject(),
                "steps",
                one.steps().stream().map(DoctorReport::object).toList());
    }

    private static Object object(CheckResult step) {
        return Printer.object(
                "step",
                step.name(),
                "verdict",
                statusName(step.verdict()),
                "detail",
                step.detail(),
                "advice",
                step.advice());
    }

    private static String statusName(CheckStatus verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    private void printOne(DoctorResult one) {
        out.line(one.subject());
        one.steps().forEach(this::printStep);
    }

    private void printStep(CheckResult step) {
        out.line("  " + mark(step.verdict()) + " " + TerminalText.left(step.name(), NAME_COLUMNS) + "  "
                + step.detail());
        if (!step.advice().isEmpty()) {
            out.line(" ".repeat(NAME_COLUMNS + 9) + "-> " + step.advice());
        }
    }

    private static String mark(CheckStatus verdict) {
        return switch (verdict) {
            case PASSED -> "ok  ";
            case WARNED -> "warn";
            case FAILED -> "FAIL";
            case SKIPPED -> "-   ";
        };
    }

    private static String summary(List<DoctorResult> diagnoses) {
        return sum(diagnoses, CheckStatus.PASSED) + " passed, " + sum(diagnoses, CheckStatus.WARNED)
                + " with a warning, " + sum(diagnoses, CheckStatus.FAILED) + " failed";
    }

    private static long sum(List<DoctorResult> diagnoses, CheckStatus verdict) {
        return diagnoses.stream().mapToLong(one -> one.count(verdict)).sum();
    }
}
