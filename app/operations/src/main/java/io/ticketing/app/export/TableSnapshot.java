package io.ticketing.app.export;

/** A table as it stood when this was made; may be worked out on any thread, since that may take a while. */
@FunctionalInterface
public interface TableSnapshot {
    /** The table. */
    Sheet<?> sheet();
}
