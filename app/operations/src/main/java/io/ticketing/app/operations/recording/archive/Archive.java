package io.ticketing.app.operations.recording.archive;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Stores the lock events that a server reports on disk, and searches them. Implementations are thread-safe, and only
 * {@link #read} blocks.
 */
public interface Archive {
    /**
     * Stores the events that are reported from now on, using at most this many bytes in all files. A limit of 0 stops
     * storing, and leaves the existing files in place.
     */
    void setLimit(long limitBytes);

    /**
     * Starts a search for events, and cancels any earlier search.
     *
     * @param max the maximum number of events and markers to return; the newest are returned
     * @param found called once on a thread of the archive, or never if a later search cancels this one
     */
    void find(ArchiveQuery query, int max, Consumer<SearchResult> found);

    /**
     * Reads all matching events and markers from the disk, oldest first. This method blocks, possibly for minutes.
     *
     * @param check called regularly, even while no line matches, so that the caller can cancel
     * @return an error message for each file that could not be read and was skipped
     * @throws IOException if one of the callbacks throws it, or if the directory cannot be read
     */
    List<Problem> read(ArchiveQuery query, LineConsumer consumer, CancellationCheck check) throws IOException;

    /** Returns the directory that contains the archive's files. */
    Path folder();

    /**
     * The criteria of a search.
     *
     * @param names maps the address of a node's observer port to the node's display name
     * @param earliestMillis the start of the time range, by the server's wall clock
     * @param latestMillis the end of the time range
     */
    record ArchiveQuery(
            Function<HostPort, String> names, Predicate<EventLine> wanted, long earliestMillis, long latestMillis) {}

    /** Receives the archived events and markers that match a search, one by one. */
    @FunctionalInterface
    interface LineConsumer {
        /**
         * Receives the next line.
         *
         * @throws IOException to abort the reading
         */
        void accept(EventLine line) throws IOException;
    }

    /** Lets the caller cancel a long reading. */
    @FunctionalInterface
    interface CancellationCheck {
        /**
         * Returns normally if the reading should continue.
         *
         * @throws IOException to abort the reading
         */
        void checkCancelled() throws IOException;
    }

    /**
     * The result of a search.
     *
     * @param lines the matching events and markers, oldest first
     * @param hasMore whether there may be older matches
     * @param bytes the total size of the archive's files
     * @param problems an error message for each file that could not be read
     */
    record SearchResult(List<EventLine> lines, boolean hasMore, long bytes, List<Problem> problems) {}
}
