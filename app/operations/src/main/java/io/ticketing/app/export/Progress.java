package io.ticketing.app.export;

/** Hears how far a table is written, and may end that. Called on the writing thread. */
public interface Progress {
    /** Nobody wants to know, and all is wanted. */
    Progress SILENT = new Progress() {
        @Override
        public void wrote(long rows) {}

        @Override
        public boolean isWanted() {
            return true;
        }
    };

    /** So many rows are written by now; told now and then. */
    void wrote(long rows);

    /** Whether to go on; asked for every row, and also while none comes. */
    boolean isWanted();
}
