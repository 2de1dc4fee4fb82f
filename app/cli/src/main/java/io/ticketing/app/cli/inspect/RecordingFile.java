package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.RelayNotice;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.operations.recording.InvalidRecordingException;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.RecordingDefect;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Opens the recording that a command was given, and reports damage as warnings or usage errors. */
public final class RecordingFile {
    private static final List<String> SERVER_OPTIONS = List.of("--server", "--observer", "--profile");

    private RecordingFile() {}

    /** The part of a command that works with the open recording. */
    public interface Reader {
        ExitCode read(Recording recording) throws IOException;
    }

    /** Throws a usage error if the command was also given a server. */
    public static void refuseServer(ServerOption server, CommandPart command) {
        SERVER_OPTIONS.stream()
                .filter(command::isGiven)
                .findFirst()
                .or(server::tunnelOption)
                .ifPresent(option -> {
                    throw command.usageError("Give a recording or " + option + ", not both.");
                });
    }

    public static ExitCode read(Path file, CommandPart command, Reader reader) {
        try (Recording recording = Recording.open(file)) {
            warnAboutDefects(file, recording.defects(), command);
            RelayNotice.print(recording, command);
            return reader.read(recording);
        } catch (NoSuchFileException missing) {
            throw command.usageError("There is no file " + missing.getFile() + ".");
        } catch (UncheckedIOException changed) {
            if (changed.getCause() instanceof InvalidRecordingException none) {
                throw command.usageError(String.valueOf(none.getMessage()));
            }
            throw command.usageError("The rest of the recording cannot be read: "
                    + Objects.requireNonNull(changed.getCause()).getMessage()
                    + ". Use a complete copy that is not being written to.");
        } catch (IOException unreadable) {
            throw command.usageError(String.valueOf(unreadable.getMessage()));
        }
    }

    static void warnAboutDefects(Path file, List<RecordingDefect> flaws, CommandPart command) {
        flaws.forEach(defect -> command.warn(file + ": " + defect.problem()));
    }
}
