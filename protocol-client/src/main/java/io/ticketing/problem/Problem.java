package io.ticketing.problem;

import java.io.Serializable;
import java.net.SocketException;
import java.nio.file.FileSystemException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import org.jspecify.annotations.Nullable;

/**
 * Describes an error as a code and message arguments ("parts"). The message for each code is a {@link Template} in
 * {@code problems.properties} and in {@code problems_de.properties}. Logic and stored files use the code, so a message
 * can be reworded freely. Two problems are equal if their English messages are equal. This class is immutable.
 */
public final class Problem implements Serializable {
    private static final long serialVersionUID = 1L;

    /** The name of the resource bundle that has the library's error messages. */
    public static final String BUNDLE = "io.ticketing.problem.problems";

    private final String bundle;
    private final String code;
    private final List<Object> parts;

    /**
     * Creates a problem whose message is in the given resource bundle.
     *
     * @param parts the values for the placeholders. A nested problem is formatted in the same language; any other value
     *     is converted to a string at once
     */
    public Problem(String bundle, String code, @Nullable Object... parts) {
        this.bundle = bundle;
        this.code = code;
        this.parts = Arrays.stream(parts)
                .<Object>map(part -> part instanceof Problem inner ? inner : String.valueOf(part))
                .toList();
    }

    /** Creates a problem whose message is in the library's resource bundle. */
    public static Problem of(String code, @Nullable Object... parts) {
        return new Problem(BUNDLE, code, parts);
    }

    /** Wraps a text that is not translated, such as one from the operating system, a server or a file. */
    public static Problem verbatim(String text) {
        return Problem.of("verbatim", text);
    }

    /**
     * Returns the {@code Problem} that the exception or its cause contains, or else a new one that quotes the
     * exception's message. The message is never interpreted, because it may be in the operating system's language.
     */
    public static Problem from(Throwable failure) {
        if (failure instanceof Carrier carrier) {
            return carrier.problem();
        }
        if (failure.getCause() instanceof Carrier wrapped) {
            return wrapped.problem();
        }
        // The message of a FileSystemException may be only a path, so include the exception's type.
        String message = failure.getMessage() == null || failure instanceof FileSystemException
                ? failure.toString()
                : failure.getMessage();
        return failure instanceof SocketException ? Problem.of("network", message) : verbatim(message);
    }

    /** Returns the code, such as {@code host.unknown}. Later versions may split a code into more specific ones. */
    public String code() {
        return code;
    }

    /** Returns the values for the placeholders, in order. Each is a string or a nested problem. */
    public List<Object> parts() {
        return parts;
    }

    /** Formats the message in German for a German locale, and in English for any other locale. */
    public String in(Locale locale) {
        // Use the root locale for English. Locale.ENGLISH would fall back to the system's language, which may be
        // German.
        Locale language = locale.getLanguage().equals("de") ? Locale.GERMAN : Locale.ROOT;
        return Template.fill(
                ResourceBundle.getBundle(bundle, language).getString(code),
                parts.stream()
                        .map(part -> part instanceof Problem inner ? inner.in(language) : part.toString())
                        .toList());
    }

    /** Returns the English message, for logs, files and the command line. */
    @Override
    public String toString() {
        return in(Locale.ROOT);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Problem && toString().equals(other.toString());
    }

    @Override
    public int hashCode() {
        return toString().hashCode();
    }

    /**
     * An exception that contains a {@link Problem} (an error code with message arguments), and whose message is the
     * English text for that error.
     */
    public interface Carrier {
        /** Returns the error code and arguments from which the exception's message was formatted. */
        Problem problem();
    }
}
