package io.ticketing.app.operations.recording.archive;

import io.ticketing.app.operations.platform.Bugs;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.observer.ReportedEvent;
import io.ticketing.observer.Signal;
import io.ticketing.problem.Problem;
import io.ticketing.recording.SignalEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One search through the archive, from the newest event backwards. This class is not thread-safe. */
final class ArchiveSearch {
    /** The margin around the requested time range, because a wall clock may jump by this much without being noticed. */
    static final long SLACK_MILLIS = 60_000;

    private final Archive.ArchiveQuery query;
    private final int maxLines;
    private final BooleanSupplier isWanted;
    private final List<EventLine> newestFirst = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    /**
     * The outages that happened just before the event {@link #newer}. They are held back until it is known whether
     * events were missed between the outages and that event.
     */
    private final List<EventLine> heldOutages = new ArrayList<>();

    private @Nullable SourcedEvent newer;
    private boolean isOver;

    /** Whether the rest of this session is before the time range. An earlier session may have had another clock. */
    private boolean isBeforeRange;

    /**
     * Creates a search.
     *
     * @param maxLines the maximum number of lines
     * @param isWanted returns false once the search has been cancelled
     */
    ArchiveSearch(Archive.ArchiveQuery query, int maxLines, BooleanSupplier isWanted) {
        this.query = query;
        this.maxLines = maxLines;
        this.isWanted = isWanted;
    }

    /** Searches until enough lines are found. A file that cannot be read is skipped and reported in the result. */
    Archive.SearchResult run(ArchiveDirectory directory) {
        long bytes = 0;
        try {
            search(directory.newestFirst());
            bytes = directory.bytes();
        } catch (IOException unreadable) {
            problems.add(AppProblem.of("file.unreadable", directory.path(), unreadable));
        } catch (RuntimeException | Error bug) {
            Bugs.report("the search in the archive", bug);
            problems.add(AppProblem.of("past.broken"));
        }
        Collections.reverse(newestFirst);
        return new Archive.SearchResult(List.copyOf(newestFirst), newestFirst.size() >= maxLines, bytes, problems);
    }

    private void search(List<Path> files) {
        String beginning = files.isEmpty() ? "" : ArchiveDirectory.sessionName(files.getFirst());
        boolean hasPassedRange = false;
        for (Path file : files) {
            if (isOver || !isWanted.getAsBoolean()) {
                return;
            }
            if (!ArchiveDirectory.sessionName(file).equals(beginning)) {
                beginning = ArchiveDirectory.sessionName(file);
                begin();
            }
            // Opening a file reads all of it, so look further back only where the console's clock gives a reason to.
            boolean isTooOld =
                    hasPassedRange && ArchiveDirectory.lastUseMillis(file) + SLACK_MILLIS < query.earliestMillis();
            if (!isBeforeRange && !isTooOld) {
                search(file);
                hasPassedRange |= isBeforeRange;
            }
        }
        if (!isOver) {
            begin();
        }
    }

    /**
     * Adds a marker that observation started at the oldest event read so far, because nothing is known about the time
     * before that event.
     */
    private void begin() {
        if (newer != null) {
            add(newer.startMarker());
            newer = null;
        }
        addHeldOutages();
        isBeforeRange = false;
    }

    /**
     * Searches one file. Damage is tolerated, because a file that is still being written often ends in an incomplete
     * block.
     */
    private void search(Path file) {
        try (Recording recording = Recording.open(file)) {
            recording.newestFirst(entry -> take(recording, entry));
        } catch (NoSuchFileException removed) {
            // Another console has deleted the file to free space.
        } catch (IOException | UncheckedIOException unreadable) {
            problems.add(ArchiveDirectory.problem(file, unreadable));
        }
    }

    /**
     * Collects the matching events and outages of one entry of the file, and returns whether the search should
     * continue.
     */
    private boolean take(Recording recording, SignalEntry entry) {
        StoredOutages.line(recording, entry).ifPresent(this::takeOutage);
        if (entry.signal() instanceof Signal.Events batch) {
            for (ReportedEvent event : batch.events().reversed()) {
                take(new SourcedEvent(entry.node(), event));
            }
        }
        return !isOver && !isBeforeRange && isWanted.getAsBoolean();
    }

    private void takeOutage(EventLine outage) {
        if (newer != null && outage.isRestart()) {
            newer.afterRestart().ifPresent(this::add);
            newer = null;
        }
        if (newer == null) {
            addHeldOutages();
            add(outage);
        } else if (heldOutages.size() < maxLines) {
            heldOutages.add(outage);
        }
    }

    private void addHeldOutages() {
        heldOutages.forEach(this::add);
        heldOutages.clear();
    }

    private void take(SourcedEvent event) {
        if (newer != null) {
            event.markerBefore(newer, query.names()).ifPresent(this::add);
        }
        addHeldOutages();
        newer = event;
        add(event.line(query.names()));
        isBeforeRange |= event.event().wallMillis() + SLACK_MILLIS < query.earliestMillis();
    }

    private void add(EventLine line) {
        if (!isOver && !isBeforeRange && query.wanted().test(line)) {
            newestFirst.add(line);
            isOver = newestFirst.size() >= maxLines;
        }
    }
}
