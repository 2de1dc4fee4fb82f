package io.ticketing.app.ui.timeline;

import io.ticketing.app.drawing.Drawing;
import io.ticketing.app.export.Instants;
import io.ticketing.app.insight.Insights;
import io.ticketing.app.insight.client.Subject;
import io.ticketing.app.names.Names;
import io.ticketing.app.ui.kit.Charts;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.Key;
import java.util.Optional;

/** Renders a timeline as a picture for export. */
public final class TimeLinePicture {
    private static final int LOOKS = 200;
    private static final long LOOK_EVERY_MILLIS = 50;

    private TimeLinePicture() {}

    /**
     * Renders a key's timeline up to {@code now}, regardless of what the view shows. It waits for the insights, so do
     * not call it on the JavaFX thread. Returns empty if they do not answer within ten seconds.
     */
    public static Optional<Drawing> of(Insights insights, Key key, long spanNanos, Instants now, Names names)
            throws InterruptedException {
        Optional<Subject> before = insights.newest().query().focus();
        TimeLineViewModel model = new TimeLineViewModel(insights, () -> now);
        model.show(new Subject.OfKey(key));
        try {
            for (int look = 0; look < LOOKS; look++) {
                model.tick(now.nowNanos());
                if (model.isReady()) {
                    model.zoom(spanNanos / (double) model.span().lengthNanos(), 1);
                    return Optional.of(of(model, new TimeLineWords(Texts.beside(TimeLinePicture.class), names)));
                }
                Thread.sleep(LOOK_EVERY_MILLIS);
            }
            return Optional.empty();
        } finally {
            // The insights track only one subject, so restore the one that the view was showing.
            before.ifPresent(subject ->
                    insights.query(query -> query.focus().equals(model.subject()) ? query.at(subject) : query));
        }
    }

    static Drawing of(TimeLineViewModel model, TimeLineWords words) {
        Texts texts = Texts.beside(TimeLinePicture.class);
        Span span = model.span();
        TimeLineArtist fresh = new TimeLineArtist(model, words);
        return Charts.over(
                texts.text("title.of", model.subject().map(words::name).orElse("")),
                model.wallAt(span.beginNanos()),
                model.wallAt(span.endNanos()),
                Charts.WIDTH,
                fresh.fullHeight(Charts.EM),
                fresh::draw);
    }
}
