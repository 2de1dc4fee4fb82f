package io.ticketing.app.operations.settings.names;

import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.NamesEntry;
import io.ticketing.problem.Problem;
import java.util.function.Consumer;

/** The names that a command shows: its own, and the monitor's once it has read a journal. One thread changes them. */
public final class ReadersNames implements ForwardingNames {
    private final OwnNames own;
    private final Consumer<String> warn;
    private NamesEntry followed = SharedNames.NONE.entry();
    private volatile NameTable shown;

    /** Begins with the reader's own names. {@code warn} learns why the monitor's table is missing. */
    public ReadersNames(OwnNames own, Consumer<String> warn) {
        this.own = own;
        this.warn = warn;
        shown = own.table();
    }

    /** Takes the monitor's table from this journal, and returns this instance. It costs nothing if the table is the last one. */
    public ReadersNames follow(Journal journal) {
        NamesEntry entry = SharedNames.entryIn(journal);
        if (!own.isComplete() && !entry.equals(followed)) {
            followed = entry;
            SharedNames shared = SharedNames.of(entry);
            shared.problem().map(Problem::toString).ifPresent(warn);
            shown = own.over(shared.table(), NameTable.EMPTY);
        }
        return this;
    }

    /** Returns whether a monitor's table would be used, so that its journal is worth reading. */
    public boolean takesShared() {
        return !own.isComplete();
    }

    @Override
    public NameLookup shown() {
        return shown;
    }
}
