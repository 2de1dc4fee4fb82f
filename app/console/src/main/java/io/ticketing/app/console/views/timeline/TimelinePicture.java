package io.ticketing.app.console.views.timeline;

import io.ticketing.app.console.kit.Charts;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.Key;
import java.util.Optional;

/** Renders a timeline as a picture for export. */
public final class TimelinePicture {
    private TimelinePicture() {}

    /** Renders the last {@code spanNanos} of the timeline that {@code source} has computed, or returns empty if that has no hold and no wait. */
    public static Optional<Drawing> of(
            InsightSource source, Key key, long spanNanos, ClockMapping now, NameLookup lookup) {
        TimelineViewModel model = new TimelineViewModel(source, () -> now);
        model.show(new Subject.OfKey(key));
        model.tick(now.nowNanos());
        model.showBeforePresent(spanNanos);
        return model.bars().isEmpty()
                ? Optional.empty()
                : Optional.of(of(model, new TimelineFormatter(Texts.forPackageOf(TimelinePicture.class), lookup)));
    }

    static Drawing of(TimelineViewModel model, TimelineFormatter formatter) {
        Texts texts = Texts.forPackageOf(TimelinePicture.class);
        Span span = model.span();
        TimelineRenderer fresh = new TimelineRenderer(model, formatter);
        return Charts.over(
                texts.text("title.of", model.subject().map(formatter::name).orElse("")),
                model.wallAt(span.beginNanos()),
                model.wallAt(Math.min(span.endNanos(), model.nowNanos())),
                Charts.WIDTH,
                fresh.fullHeight(Charts.WIDTH, Charts.EM),
                fresh::draw);
    }
}
