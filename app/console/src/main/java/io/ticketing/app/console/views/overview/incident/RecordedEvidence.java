package io.ticketing.app.console.views.overview.incident;

import io.ticketing.app.console.views.timeline.TimelinePicture;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.columns.events.EventLine;
import io.ticketing.app.operations.output.drawing.Drawing;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.RecordingCoverage.Period;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What a recording shows of an incident's time. Instances are immutable.
 *
 * @param timeline that of the most important key
 * @param first the first events of the incident's keys, oldest first
 * @param leftOut how many events lie between the first and the last ones
 */
record RecordedEvidence(Optional<Drawing> timeline, List<EventLine> first, long leftOut, List<EventLine> last) {
    static final RecordedEvidence NONE = new RecordedEvidence(Optional.empty(), List.of(), 0, List.of());

    private static final int EVENTS_AT_EACH_END = 25;

    /** The timeline shows this much before and after the trouble. */
    private static final long MARGIN_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Plays the recording up to the end of the trouble. This method blocks. */
    static RecordedEvidence read(Path file, Incident incident) throws IOException {
        try (Recording recording = Recording.open(file)) {
            return read(recording, incident);
        } catch (UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }

    private static RecordedEvidence read(Recording recording, Incident incident) {
        Period during = incident.during();
        long fromNanos = Math.max(recording.startNanos(), recording.nanos(during.fromMillis()) - MARGIN_NANOS);
        long untilNanos = Math.min(recording.endNanos(), recording.nanos(during.toMillis()) + MARGIN_NANOS);
        if (untilNanos <= fromNanos) {
            return NONE;
        }
        List<Key> keys = incident.keys();
        Optional<Key> worst = keys.stream().findFirst();
        Events events = new Events(
                Set.copyOf(keys),
                recording.nanos(during.fromMillis() - Incident.SLACK_MILLIS),
                recording.nanos(during.toMillis() + Incident.SLACK_MILLIS));
        AnalysisRequest request = new AnalysisRequest();
        worst.ifPresent(key -> request.query(query -> query.withFocus(new Subject.OfKey(key))));
        Analysis analysis = new Analysis(request, recording::wallMillis);
        StoreSeeker seeker = new StoreSeeker(recording, untilNanos - recording.startNanos());
        seeker.listen((state, changes) -> {
            changes.events().forEach(event -> events.add(event, state.nodes().sourceName()));
            worst.ifPresent(_ -> analysis.accept(state, changes, seeker.nowNanos()));
        });
        var _ = seeker.goTowards(untilNanos, Integer.MAX_VALUE);
        ClockMapping end = new ClockMapping(untilNanos, recording.wallMillis(untilNanos));
        Optional<Drawing> timeline = worst.flatMap(key -> {
            analysis.refreshFully(untilNanos);
            return TimelinePicture.of(
                    request.insightsFrom(analysis::insight), key, untilNanos - fromNanos, end, incident.names());
        });
        return new RecordedEvidence(timeline, List.copyOf(events.first), events.leftOut, List.copyOf(events.last));
    }

    /** Keeps the first and the last events of a period, which show how the trouble began and how it ended. */
    private static final class Events {
        private final Set<Key> keys;
        private final long fromNanos;
        private final long untilNanos;
        private final Set<Map.Entry<String, List<Key>>> refused = new HashSet<>();
        private final List<EventLine> first = new ArrayList<>();
        private final ArrayDeque<EventLine> last = new ArrayDeque<>();
        private long leftOut;

        Events(Set<Key> keys, long fromNanos, long untilNanos) {
            this.keys = keys;
            this.fromNanos = fromNanos;
            this.untilNanos = untilNanos;
        }

        void add(ReportedEvent event, String node) {
            if (event.atNanos() < fromNanos
                    || event.atNanos() > untilNanos
                    || !isOfKeys(event)
                    || !isWorthARow(event)) {
                return;
            }
            (first.size() < EVENTS_AT_EACH_END ? first : last).add(new EventLine.OfEvent(event, node));
            if (last.size() > EVENTS_AT_EACH_END) {
                last.removeFirst();
                leftOut++;
            }
        }

        private boolean isOfKeys(ReportedEvent event) {
            return keys.isEmpty() || event.keys().stream().anyMatch(keys::contains);
        }

        /**
         * The arrival of a request is not worth a row, because its outcome has the same information. Nor are repeated
         * refusals of one client, which would crowd out all other events.
         */
        private boolean isWorthARow(ReportedEvent event) {
            return switch (event.kind()) {
                case ACQUIRE_REQUESTED, RELEASE_REQUESTED -> false;
                case TIMED_OUT, BUSY -> refused.add(Map.entry(event.address(), event.keys()));
                case QUEUED, GRANTED, RELEASED, EXPIRED, GRANT_RETURNED, WAITER_DROPPED, NOT_CURRENT -> true;
            };
        }
    }
}
