package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.connection.SavedNames;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.replay.SavedIncident;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.settings.names.FollowedNames;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.settings.names.NamesFile;
import io.ticketing.app.operations.settings.names.OwnNames;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.settings.names.SharedNames;
import io.ticketing.problem.InvalidValue;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option that names a table of names, as a picocli mixin. */
public final class NamesOption extends CommandPart {
    static final String NAME = "--names";

    @Option(
            names = NAME,
            paramLabel = "FILE",
            description =
                    "A table of names in YAML or CSV, with the teams and what is normal for their keys (default:"
                            + " the table that the console has saved for the server, with the names that a monitor has shared or"
                            + " a recording carries). A running monitor shares its table, and takes no other. See docs/names.md.")
    private @Nullable Path file;

    /** Reads the file, if the option was given. Throws a usage error if that fails. */
    public Optional<FollowedNames> read() {
        try {
            return Optional.ofNullable(file).map(path -> new FollowedNames(new NamesFile(path), this::warn));
        } catch (InvalidValue wrong) {
            throw usageError(NAME + " " + file + ": " + wrong.getMessage());
        }
    }

    /** Returns the table of the file, or else the saved one of this server, to which the monitor's can be added. */
    public ReadersNames orSavedOf(Target target) {
        return new ReadersNames(
                read().map(given -> new OwnNames(given.table(), true))
                        .orElseGet(() -> SavedNames.of(target, this::warn)),
                this::warn);
    }

    /** Returns the table of the file, or else the names that the console shows for this recording. */
    public NameLookup orThoseOf(Recording recording) {
        return read().map(FollowedNames::table).orElseGet(() -> {
            OwnNames saved = recording.nodes().isEmpty()
                    ? OwnNames.NONE
                    : SavedNames.of(StoreSeeker.targetOf(recording), this::warn);
            SharedNames shared =
                    SharedNames.of(SharedNames.entryIn(recording.journal().names()));
            shared.problem().ifPresent(why -> warn(why.toString()));
            return saved.over(
                    shared.table(),
                    SavedIncident.in(recording).map(SavedIncident::names).orElse(NameTable.EMPTY));
        });
    }
}
