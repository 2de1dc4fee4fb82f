package io.ticketing.app.drills.reports;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.drills.run.DrillStories;
import java.io.StringReader;
import java.util.List;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

final class ReportJunitTest {
    @ParameterizedTest
    @CsvSource({
        "/testsuite/@tests, 3",
        "/testsuite/@failures, 1",
        "/testsuite/@errors, 1",
        "//testcase[1]/@time, 1.012",
        "//testcase[failure]/@name, run 2",
        "//testcase[error]/@name, run 3",
        "//failure, -> granted"
    })
    void eachRunIsATestCaseWithItsVerdictAndItsOutageAsDuration(String path, String expected) throws Exception {
        String xml = ReportJunit.of(
                List.of(DrillStories.withoutViolations(), DrillStories.withViolation(), DrillStories.unchecked()));

        assertThat(XPathFactory.newInstance().newXPath().evaluate(path, new InputSource(new StringReader(xml))))
                .contains(expected);
    }
}
