package io.ticketing.app.cli.inspect.monitor;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.settings.names.FollowedNames;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.NamesFile;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.proto.NamesEntry;
import io.ticketing.problem.InvalidValue;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Finds the table of names of a built-in monitor. Without a file, it goes on with the table that an operator's monitor has left
 * in the journal, and with a file that it cannot read, with any. It would otherwise end the incidents that rest on that table,
 * and take the contacts and runbooks from all readers. This class is not thread-safe.
 */
final class BuiltInNames {
    private final Optional<Path> path;
    private final Consumer<String> log;
    private Optional<FollowedNames> file = Optional.empty();
    private NamesEntry inherited = SharedNames.NONE.entry();
    private boolean hasLogged;

    BuiltInNames(Optional<Path> path, Consumer<String> log) {
        this.path = path;
        this.log = log;
        path.ifPresent(this::read);
    }

    /** Looks again until the file has been read, and returns whether the monitor must now begin afresh with another table. */
    boolean follow(Journal journal) {
        if (file.isPresent()) {
            return false;
        }
        path.ifPresent(this::read);
        ByteString before = inherited.getYamlGzip();
        if (journal.hasClock()) {
            inherited = path.isPresent() ? SharedNames.entryIn(journal) : SharedNames.ofOperatorIn(journal);
        }
        return file.isPresent() || !inherited.getYamlGzip().equals(before);
    }

    private void read(Path given) {
        try {
            file = Optional.of(new FollowedNames(new NamesFile(given), log));
        } catch (InvalidValue wrong) {
            if (!hasLogged) {
                log.accept("The journal's table of names, if it has one, stays in use. " + given + ": "
                        + wrong.getMessage());
            }
            hasLogged = true;
        }
    }

    Optional<FollowedNames> file() {
        return file;
    }

    /** Returns the table to use while there is no {@link #file}. Its declarations count as the monitor's own. */
    NameTable inherited() {
        return new NameTable(SharedNames.of(inherited).table().rows());
    }
}
