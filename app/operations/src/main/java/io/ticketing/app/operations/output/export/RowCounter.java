package io.ticketing.app.operations.output.export;

import io.ticketing.problem.Problem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Counts the rows of a table while it is written, and reports the count periodically. This class is not thread-safe.
 */
final class RowCounter {
    private static final int REPORT_EVERY_ROWS = 10_000;

    private final ExportListener listener;
    private final List<Problem> leftOut = new ArrayList<>();
    private long rows;

    RowCounter(ExportListener listener) {
        this.listener = listener;
    }

    /** Thrown to abort the export when it has been cancelled. */
    static final class Stopped extends IOException {
        private static final long serialVersionUID = 1;
    }

    void next() throws Stopped {
        if (!listener.shouldContinue()) {
            throw new Stopped();
        }
        if (rows % REPORT_EVERY_ROWS == 0) {
            listener.rowsWritten(rows);
        }
        rows++;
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
