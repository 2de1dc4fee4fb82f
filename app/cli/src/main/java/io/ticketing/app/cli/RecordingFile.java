package io.ticketing.app.cli;

import io.ticketing.app.recording.Flaw;
import io.ticketing.app.recording.NoRecording;
import io.ticketing.app.recording.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/** Opens the recording that a command was given, and reports damage as warnings or usage errors. */
final class RecordingFile {
    private RecordingFile() {}

    /** The part of a command that works with the open recording. */
    interface Reader {
        ExitCode read(Recording recording) throws IOException;
    }

    static ExitCode read(Path file, CommandPart command, Reader reader) {
        try (Recording recording = Recording.open(file)) {
            warnOf(file, recording.flaws(), command);
            return reader.read(recording);
        } catch (NoSuchFileException missing) {
            throw command.wrong("There is no file " + missing.getFile() + ".");
        } catch (UncheckedIOException changed) {
            if (changed.getCause() instanceof NoRecording none) {
                throw command.wrong(String.valueOf(none.getMessage()));
            }
            throw command.wrong("The rest of the recording cannot be read: "
                    + Objects.requireNonNull(changed.getCause()).getMessage()
                    + ". Use a complete copy that is not being written to.");
        } catch (IOException unreadable) {
            throw command.wrong(String.valueOf(unreadable.getMessage()));
        }
    }

    static void warnOf(Path file, List<Flaw> flaws, CommandPart command) {
        flaws.forEach(flaw -> command.warn(file + ": " + flaw.problem()));
    }
}
