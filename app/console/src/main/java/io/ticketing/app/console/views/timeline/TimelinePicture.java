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
    private static final int MAX_POLLS = 200;
    private static final long POLL_INTERVAL_MILLIS = 50;

    private TimelinePicture() {}

    /**
     * Renders a key's timeline up to {@code now}, regardless of what the view shows. This method waits for
     * {@code source} to compute the timeline, so do not call it on the JavaFX thread. Returns empty if that takes more
     * than ten seconds.
     */
    public static Optional<Drawing> of(
            InsightSource source, Key key, long spanNanos, ClockMapping now, NameLookup lookup)
            throws InterruptedException {
        Optional<Subject> before = source.newest().query().focus();
        TimelineViewModel model = new TimelineViewModel(source, () -> now);
        model.show(new Subject.OfKey(key));
        try {
            for (int look = 0; look < MAX_POLLS; look++) {
                model.tick(now.nowNanos());
                if (model.isReady()) {
                    model.zoom(
                            spanNanos / (double) (now.nowNanos() - model.span().beginNanos()), 1);
                    return Optional.of(
                            of(model, new TimelineFormatter(Texts.forPackageOf(TimelinePicture.class), lookup)));
                }
                Thread.sleep(POLL_INTERVAL_MILLIS);
            }
            return Optional.empty();
        } finally {
            // The source computes the timeline of only one key or client at a time, so restore the one that the view
            // was showing.
            before.ifPresent(subject ->
                    source.query(query -> query.focus().equals(model.subject()) ? query.withFocus(subject) : query));
        }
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
