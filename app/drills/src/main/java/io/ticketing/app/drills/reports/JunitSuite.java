package io.ticketing.app.drills.reports;

import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.operations.platform.words.Markup;
import java.util.List;
import java.util.Locale;

/** A test suite in the JUnit XML format that CI pipelines read. */
public record JunitSuite(String name, double millis, List<Case> cases) {
    /** How a test case ended. */
    public enum Status {
        PASSED,
        FAILURE,
        ERROR,
        SKIPPED;

        /** Returns the status for a verdict: a violation is a failure, and an incomplete check is an error. */
        public static Status of(DrillVerdict verdict) {
            return switch (verdict) {
                case SOUND -> PASSED;
                case UNCHECKED -> ERROR;
                case WRONG -> FAILURE;
            };
        }
    }

    /**
     * One test case.
     *
     * @param message why the case did not pass; unused if it passed
     * @param details the evidence for the message; unused if the case passed
     */
    public record Case(String name, double millis, Status status, String message, String details, String output) {}

    /** Returns the XML, which must be written as UTF-8. */
    public String xml() {
        StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuite")
                .append(attribute("name", name))
                .append(attribute("tests", Integer.toString(cases.size())))
                .append(attribute("failures", count(Status.FAILURE)))
                .append(attribute("errors", count(Status.ERROR)))
                .append(attribute("skipped", count(Status.SKIPPED)))
                .append(time(millis))
                .append(">\n");
        cases.forEach(each -> append(each, xml));
        return xml.append("</testsuite>\n").toString();
    }

    private void append(Case each, StringBuilder xml) {
        xml.append("<testcase")
                .append(attribute("classname", name))
                .append(attribute("name", each.name))
                .append(time(each.millis))
                .append('>');
        if (each.status != Status.PASSED) {
            xml.append(element(
                    each.status.name().toLowerCase(Locale.ROOT), attribute("message", each.message), each.details));
        }
        xml.append(element("system-out", "", each.output)).append("</testcase>\n");
    }

    private String count(Status status) {
        return Long.toString(
                cases.stream().filter(each -> each.status == status).count());
    }

    private static String time(double millis) {
        return attribute("time", String.format(Locale.ROOT, "%.3f", millis / 1_000));
    }

    private static String attribute(String name, String value) {
        return " " + name + "=\"" + Markup.escaped(value) + "\"";
    }

    private static String element(String tag, String attributes, String text) {
        return "<" + tag + attributes + ">" + Markup.escaped(text) + "</" + tag + ">";
    }
}
