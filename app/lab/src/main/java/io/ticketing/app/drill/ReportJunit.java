package io.ticketing.app.drill;

import io.ticketing.history.Violation;
import java.io.StringWriter;
import java.util.List;
import java.util.Locale;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes the results of drills as JUnit XML for a CI pipeline. Each run is a test case whose duration is the outage, so
 * the pipeline's chart of durations shows the trend of failover times. A violation is a failure, and an incomplete
 * check is an error.
 */
public final class ReportJunit {
    private static final String SUITE = "ticketing.drill";

    private ReportJunit() {}

    /** Returns the XML for all runs in the given order. Write it as UTF-8. */
    public static String of(List<DrillResult> results) {
        StringWriter text = new StringWriter();
        try {
            XMLStreamWriter xml = XMLOutputFactory.newDefaultFactory().createXMLStreamWriter(text);
            xml.writeStartDocument("UTF-8", "1.0");
            xml.writeStartElement("testsuite");
            xml.writeAttribute("name", SUITE);
            xml.writeAttribute("tests", Integer.toString(results.size()));
            xml.writeAttribute("failures", count(results, DrillVerdict.WRONG));
            xml.writeAttribute("errors", count(results, DrillVerdict.UNCHECKED));
            xml.writeAttribute(
                    "time",
                    seconds(results.stream()
                            .mapToDouble(DrillResult::outageMillis)
                            .sum()));
            for (int run = 0; run < results.size(); run++) {
                testCase(results.get(run), run + 1, xml);
            }
            xml.writeEndDocument();
            xml.close();
        } catch (XMLStreamException impossible) {
            throw new IllegalStateException("XML could not be written to memory.", impossible);
        }
        return text + "\n";
    }

    private static void testCase(DrillResult result, int run, XMLStreamWriter xml) throws XMLStreamException {
        DrillReportFormatter words = DrillReportFormatter.ENGLISH;
        xml.writeStartElement("testcase");
        xml.writeAttribute("classname", SUITE);
        List<String> faults =
                result.faults().stream().map(each -> each.fault().label()).toList();
        xml.writeAttribute("name", String.join(" + ", faults) + ", run " + run);
        xml.writeAttribute("time", seconds(result.outageMillis()));
        if (result.verdict() != DrillVerdict.SOUND) {
            xml.writeStartElement(result.verdict() == DrillVerdict.WRONG ? "failure" : "error");
            xml.writeAttribute("message", words.verdict(result.verdict()));
            for (Violation violation : result.violations()) {
                xml.writeCharacters(violation.sentence() + "\n" + words.evidence(violation) + "\n");
            }
            xml.writeEndElement();
        }
        xml.writeStartElement("system-out");
        for (DrillReportFormatter.Line line : words.lines(result)) {
            xml.writeCharacters(line.name() + ": " + line.value() + "\n");
        }
        xml.writeEndElement();
        xml.writeEndElement();
    }

    private static String count(List<DrillResult> results, DrillVerdict verdict) {
        return Long.toString(
                results.stream().filter(result -> result.verdict() == verdict).count());
    }

    private static String seconds(double millis) {
        return String.format(Locale.ROOT, "%.3f", millis / 1_000);
    }
}
