package io.ticketing.app.operations.recording.archive;

import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.RecordingCursor;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads all archived events that match a query, oldest first. If a file cannot be read, the rest of that file is
 * skipped and reported, and the next event is preceded by a marker for the start of observation. This class is not
 * thread-safe.
 */
final class ArchiveReader {
    private final Archive.ArchiveQuery query;
    private final Archive.LineConsumer consumer;
    private final Archive.CancellationCheck cancellation;
    private final List<Problem> problems = new ArrayList<>();
    private String session = "";
    private @Nullable SourcedEvent before;
    private boolean hasRestarted;
    /**
     * Whether the remaining events of the archiving session that is being read are later than the requested time range,
     * and so can be skipped.
     */
    private boolean isBeyondRange;

    ArchiveReader(Archive.ArchiveQuery query, Archive.LineConsumer consumer, Archive.CancellationCheck cancellation) {
        this.query = query;
        this.consumer = consumer;
        this.cancellation = cancellation;
    }

    /** Reads the directory, and returns an error message for each file that could not be read. */
    List<Problem> readAll(ArchiveDirectory directory) throws IOException {
        for (Path file : directory.newestFirst().reversed()) {
            if (!ArchiveDirectory.sessionName(file).equals(session)) {
                session = ArchiveDirectory.sessionName(file);
                before = null;
                hasRestarted = false;
                isBeyondRange = false;
            }
            cancellation.checkCancelled();
            if (!isBeyondRange) {
                readAll(file);
            }
        }
        return problems;
    }

    private void readAll(Path file) throws IOException {
        Optional<Recording> opened = open(file);
        if (opened.isPresent()) {
            try (Recording recording = opened.get()) {
                RecordingCursor cursor = cursorBeforeRange(recording);
                for (Optional<SignalEntry> next = next(cursor, file);
                        next.isPresent() && !isBeyondRange;
                        next = next(cursor, file)) {
                    take(recording, next.get());
                    cancellation.checkCancelled();
                }
            }
        }
    }

    /**
     * Skips what is before the time range. The file is indexed by the console's clock at its start, which may differ
     * from the clock of the events, so the next event must confirm the position.
     */
    private RecordingCursor cursorBeforeRange(Recording recording) {
        if (query.earliestMillis() > recording.startWallMillis()) {
            long nanos = recording.nanos(query.earliestMillis() - ArchiveSearch.SLACK_MILLIS);
            if (isBeforeRange(recording.cursorAt(nanos, 0, 0))) {
                return recording.cursorAt(nanos, 0, 0);
            }
        }
        return recording.cursorAt(recording.startNanos(), 0, 0);
    }

    private boolean isBeforeRange(RecordingCursor cursor) {
        try {
            for (Optional<SignalEntry> next = cursor.peek(); next.isPresent(); cursor.skip(), next = cursor.peek()) {
                if (next.get().signal() instanceof Signal.Events batch
                        && !batch.events().isEmpty()) {
                    return batch.events().getFirst().wallMillis() < query.earliestMillis();
                }
            }
            return false;
        } catch (UncheckedIOException reportedWhenTheFileIsRead) {
            return false;
        }
    }

    private Optional<Recording> open(Path file) {
        try {
            return Optional.of(Recording.open(file));
        } catch (NoSuchFileException removed) {
            // Another console has deleted the file to free space.
            before = null;
        } catch (IOException unreadable) {
            skipFile(file, unreadable);
        }
        return Optional.empty();
    }

    private Optional<SignalEntry> next(RecordingCursor cursor, Path file) {
        try {
            Optional<SignalEntry> next = cursor.peek();
            cursor.skip();
            return next;
        } catch (UncheckedIOException changed) {
            skipFile(file, changed);
            return Optional.empty();
        }
    }

    private void skipFile(Path file, Exception unreadable) {
        problems.add(ArchiveDirectory.problem(file, unreadable));
        before = null;
    }

    private void take(Recording recording, SignalEntry entry) throws IOException {
        Optional<EventLine> outage = StoredOutages.line(recording, entry);
        if (outage.isPresent()) {
            hasRestarted |= outage.get().isRestart();
            take(outage.get());
        }
        if (entry.signal() instanceof Signal.Events batch) {
            for (ReportedEvent event : batch.events()) {
                take(new SourcedEvent(entry.node(), event));
            }
        }
    }

    private void take(SourcedEvent next) throws IOException {
        Optional<EventLine> between = between(next);
        hasRestarted = false;
        before = next;
        if (between.isPresent()) {
            take(between.get());
        }
        take(next.line(query.names()));
        isBeyondRange |= next.event().wallMillis() - ArchiveSearch.SLACK_MILLIS > query.latestMillis();
    }

    private Optional<EventLine> between(SourcedEvent next) {
        if (hasRestarted) {
            return next.afterRestart();
        }
        return before == null ? Optional.of(next.startMarker()) : before.markerBefore(next, query.names());
    }

    private void take(EventLine line) throws IOException {
        if (query.wanted().test(line)) {
            consumer.accept(line);
        }
    }
}
