package io.ticketing.app.archive;

import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/** The events that stay on disk. Safe for any thread; returns at once. */
public interface Archive {
    /** Keeps what is reported from now on, at most so many bytes in all files; with 0 no more. What is there stays. */
    void keep(long limitBytes);

    /**
     * Looks for events. A search that is asked for later ends this one.
     *
     * @param most the newest so many lines
     * @param found told once, on a thread of the archive; not at all if another search came between
     */
    void find(Question question, int most, Consumer<Found> found);

    /**
     * Reads all that is asked for from the disk, oldest first. Returns when it is done, which may take minutes.
     *
     * @param pause called between what is read, however little of it is asked for
     * @return what could not be read and is left out, in sentences
     * @throws IOException what the taker or the pause threw, or if the folder cannot be read
     */
    List<Problem> read(Question question, Taker taker, Pause pause) throws IOException;

    /** Where the files are. */
    Path folder();

    /**
     * What is looked for.
     *
     * @param names how the node of an observer address is called
     * @param earliestMillis nothing before this is wanted, by the server's wall clock
     * @param latestMillis nor anything after this
     */
    record Question(
            Function<HostPort, String> names, Predicate<EventLine> wanted, long earliestMillis, long latestMillis) {}

    /** Takes one line after the other. */
    @FunctionalInterface
    interface Taker {
        /**
         * Takes the next line.
         *
         * @throws IOException to be given no more
         */
        void take(EventLine line) throws IOException;
    }

    /** Lets whoever waits think again. */
    @FunctionalInterface
    interface Pause {
        /**
         * Returns if the search is to go on.
         *
         * @throws IOException to be given no more
         */
        void goOn() throws IOException;
    }

    /**
     * What was found.
     *
     * @param lines oldest first
     * @param isMore whether there may be older ones
     * @param bytes of all files together
     * @param problems what could not be read, in sentences
     */
    record Found(List<EventLine> lines, boolean isMore, long bytes, List<Problem> problems) {}
}
