package io.ticketing.app.operations.output.export;

/** Receives the progress of a table export and can cancel it. The methods are called on the writing thread. */
public interface ExportListener {
    /** A listener that ignores the progress and never cancels. */
    ExportListener SILENT = new ExportListener() {
        @Override
        public void rowsWritten(long rows) {}

        @Override
        public boolean shouldContinue() {
            return true;
        }
    };

    /** Called periodically with the number of rows written so far. */
    void rowsWritten(long rows);

    /**
     * Returns whether the export should continue. It is called for every row, and also while the next row is being
     * searched for.
     */
    boolean shouldContinue();
}
