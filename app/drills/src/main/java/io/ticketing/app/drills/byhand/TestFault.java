package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.timeline.ChartMark;
import io.ticketing.app.operations.output.drawing.ThemeColour;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.stream.Stream;

/**
 * A fault of a node or a link during a test.
 *
 * @param injection for an observed fault, the fault of a plan that has the same visible effect
 * @param isObserved whether somebody else has caused the fault, so that only its effect is known
 */
public record TestFault(Injection injection, boolean isObserved) {
    private static final Texts TEXTS = Texts.forPackageOf(TestFault.class);

    public long atNanos() {
        return injection.atNanos();
    }

    /** Returns the name of the node or the link. */
    public String target() {
        return injection.placed().target();
    }

    /** Returns what was done, or what was seen. */
    public String label() {
        return isObserved
                ? TEXTS.text("seen." + Sign.of(injection.fault()))
                : DrillReportFormatter.LOCALIZED.action(injection.placed());
    }

    /** Returns the label with the place, such as "Kill (n1, the leader)". */
    public String name() {
        return TEXTS.text(
                injection.onLeader() && injection.peer().isEmpty() ? "fault.leader" : "fault.other", label(), target());
    }

    /** Returns the fault's start and its end for a chart. */
    public Stream<ChartMark> markers() {
        if (!isObserved) {
            return ChartMark.ofFault(injection);
        }
        return Stream.concat(
                Stream.of(new ChartMark(atNanos(), TEXTS.text("pair", target(), label()), ThemeColour.ALARM)),
                injection.undoneNanos().stream()
                        .mapToObj(at -> new ChartMark(at, TEXTS.text("seen.over", target()), ThemeColour.HELD)));
    }
}
