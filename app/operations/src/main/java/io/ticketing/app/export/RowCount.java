package io.ticketing.app.export;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the rows of a table while it is written, and reports the count periodically. This class is not thread-safe.
 */
final class RowCount {
    private static final int TOLD_EVERY = 10_000;

    private final Progress progress;
    private final List<Problem> leftOut = new ArrayList<>();
    private long rows;

    RowCount(Progress progress) {
        this.progress = progress;
    }

    /** Thrown to abort the export when it has been cancelled. */
    static final class Stopped extends IOException {
        private static final long serialVersionUID = 1;
    }

    void next() throws Stopped {
        goOn();
        if (rows % TOLD_EVERY == 0) {
            progress.wrote(rows);
        }
        rows++;
    }

    void goOn() throws Stopped {
        if (!progress.isWanted()) {
            throw new Stopped();
        }
    }

    /** Records why some rows are unavailable. */
    void leaveOut(Problem problem) {
        leftOut.add(problem);
    }

    List<Problem> leftOut() {
        return List.copyOf(leftOut);
    }

    long rows() {
        return rows;
    }
}
