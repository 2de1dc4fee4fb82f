package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.Label;

/** Says how the trouble of the displayed moment ended. It keeps its line throughout a replay, so that the slider stays in place. */
final class OutcomeLine extends Label {

    private final ReplayViewModel model;
    private final Optional<HistoryViewModel> history;
    private final FindingFormatter formatter;
    private final Supplier<Optional<Subject>> subject;

    /**
     * Creates the line.
     *
     * @param subject supplies the key, pattern or client that the window shows, whose trouble comes before any other
     */
    OutcomeLine(
            ReplayViewModel model,
            Optional<HistoryViewModel> history,
            FindingFormatter formatter,
            Supplier<Optional<Subject>> subject) {
        this.model = model;
        this.history = history;
        this.formatter = formatter;
        this.subject = subject;
        setId("replay-outcome");
        getStyleClass().add(Labels.CUT_AT_END);
    }

    void tick() {
        long shownMillis = model.shownInstant().toEpochMilli();
        Optional<Subject> about = subject.get();
        Predicate<Course> isAbout =
                course -> about.filter(course.finding()::isAbout).isPresent();
        // Among equals the first wins, and the live findings know more: the present, and the operator's reasons.
        setText(Stream.concat(
                        history.stream().flatMap(HistoryViewModel::presentCourses),
                        model.findings().stream().map(mark -> Course.ofRecorded(mark, model.recorded(), formatter)))
                .filter(course -> course.fromMillis() <= shownMillis && shownMillis <= course.untilMillis())
                .filter(isAbout.or(course -> course.finding().severity().isAtLeast(Severity.WARNING)))
                .min(Comparator.comparing((Course course) -> !isAbout.test(course))
                        .thenComparing(course -> course.finding().severity()))
                .map(course -> course.outcome().get())
                .orElse(""));
    }
}
