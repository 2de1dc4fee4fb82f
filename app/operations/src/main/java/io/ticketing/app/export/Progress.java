package io.ticketing.app.export;

/** Receives the progress of a table export and can cancel it. The methods are called on the writing thread. */
public interface Progress {
    /** A listener that ignores the progress and never cancels. */
    Progress SILENT = new Progress() {
        @Override
        public void wrote(long rows) {}

        @Override
        public boolean isWanted() {
            return true;
        }
    };

    /** Called periodically with the number of rows written so far. */
    void wrote(long rows);

    /**
     * Returns whether the export should continue. It is called for every row, and also while the next row is being
     * searched for.
     */
    boolean isWanted();
}
