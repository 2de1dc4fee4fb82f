package io.ticketing.app.console.shell;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.periods.ContentionRange;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Where the user is in a window, apart from the time. Links and going back keep it. Instances are immutable.
 *
 * @param view the id of a view or a tab
 * @param subject the key, pattern or client that the view shows
 * @param isOpened whether the details of the subject take the place of the table
 * @param range the period that the figures of the Contention view cover
 */
record Place(String view, Optional<Subject> subject, boolean isOpened, ContentionRange range) {

    static Place of(LinkedPlace link) {
        Optional<Subject> subject = link.key()
                .<Subject>map(Subject.OfKey::new)
                .or(() -> Optional.of(link.client())
                        .filter(client -> !client.isBlank())
                        .map(Subject.OfClient::of))
                .or(() -> Optional.of(link.pattern())
                        .filter(text -> !text.isEmpty())
                        .map(text -> new Subject.OfPattern(new KeyPattern(text))));
        boolean lacksTimeline = link.view().equals(Views.TIMELINE) && subject.orElse(null) instanceof Subject.OfName;
        return new Place(
                link.view().isEmpty() || lacksTimeline ? usualViewOf(subject) : link.view(),
                subject,
                true,
                ContentionRange.lasting(Duration.ofSeconds(link.rangeSeconds())).orElse(ContentionRange.USUAL));
    }

    /** Returns the place with the details of a subject. An owner or a connection has only its timeline. */
    static Place of(Subject subject, ContentionRange range) {
        return new Place(usualViewOf(Optional.of(subject)), Optional.of(subject), true, range);
    }

    private static String usualViewOf(Optional<Subject> subject) {
        return subject.map(known -> switch (known) {
                    case Subject.OfKey _ -> Views.KEYS;
                    case Subject.OfPattern _ -> Views.PATTERNS;
                    case Subject.OfClient _ -> Views.CLIENTS;
                    case Subject.OfOwner _, Subject.OfConnection _ -> Views.TIMELINE;
                })
                .orElse(Views.OVERVIEW);
    }

    LinkedPlace linkedAt(Instant moment, boolean isPast) {
        Subject about = subject.orElse(null);
        boolean isUsualView = view.equals(usualViewOf(subject)) && !view.equals(Views.TIMELINE);
        return new LinkedPlace(
                isUsualView || Views.IN_SERVER_MENU.contains(view) ? "" : view,
                about instanceof Subject.OfKey(Key key) ? Optional.of(key) : Optional.empty(),
                about instanceof Subject.OfClient client ? client.text() : "",
                about instanceof Subject.OfPattern(KeyPattern pattern) ? pattern.text() : "",
                range == ContentionRange.USUAL ? 0 : (int) range.length().toSeconds(),
                Optional.of(moment),
                isPast,
                false);
    }
}
