package io.ticketing.secret;

import io.ticketing.file.PathText;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A file that contains one secret and nothing else. Whitespace and line endings around the secret are ignored.
 *
 * @param path the path as the user wrote it
 * @param source where the path was given, for messages: an option, a variable, or a position in a configuration file
 */
public record SecretFile(String path, String source) {
    /**
     * The maximum size of the file in bytes, including the newline. It is far above any real secret, and serves to
     * detect a wrong file.
     */
    public static final int MAX_BYTES = 4_096;

    /**
     * Matches leading and trailing whitespace, and the invisible characters that get copied with a token from a web
     * page.
     */
    private static final Pattern UNSEEN_AT_THE_ENDS = Pattern.compile("\\A[\\s\\p{Z}\\p{Cf}]+|[\\s\\p{Z}\\p{Cf}]+\\z");

    /** Reads the secret. A missing, empty or malformed file is refused. */
    public SecretLookup read() {
        try {
            Path file = PathText.read(path);
            return reading(TextFile.read(file, MAX_BYTES), file);
        } catch (UnreadableText unreadable) {
            return refused(unreadable.sentence(path));
        } catch (IOException | InvalidPathException failure) {
            return refused(path + " cannot be read (" + reason(failure) + "); specify a file that contains the token.");
        }
    }

    /** Returns the secret that a file with this content holds. */
    static String trimmed(String content) {
        return UNSEEN_AT_THE_ENDS.matcher(content).replaceAll("");
    }

    private static String reason(Exception failure) {
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    private SecretLookup reading(String content, Path file) throws IOException {
        String text = trimmed(content);
        if (text.isEmpty()) {
            return refused(path + " is empty; put the token into it.");
        }
        if (text.indexOf('\n') >= 0) {
            return refused(path + " has more than one line; it must contain only the token.");
        }
        SecretNote warning = new SecretNote(
                source,
                "Every user of this machine can read " + path + "; run "
                        + Shell.local().line("chmod", "600", file.toString()) + ".");
        return new SecretLookup.Found(SecretText.of(text), isOpenToAll(file) ? Optional.of(warning) : Optional.empty());
    }

    /** Returns a failed lookup with this message, which must never quote the file's content. */
    private SecretLookup refused(String sentence) {
        return new SecretLookup.Refused(new SecretNote(source, sentence));
    }

    private static boolean isOpenToAll(Path file) throws IOException {
        try {
            return Files.getPosixFilePermissions(file).contains(PosixFilePermission.OTHERS_READ);
        } catch (UnsupportedOperationException noSuchPermissions) {
            return false;
        }
    }
}
