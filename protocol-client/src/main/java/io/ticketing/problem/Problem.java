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
 * What went wrong: a code and its parts. The words of each code stand once in {@code problems.properties} and once in {@code
 * problems_de.properties}, as a {@link Template}. Logic and stored files use the code, so a message can be
 * reworded freely. Two problems are equal if their English messages are equal. This class is immutable.
 */
public final class Problem implements Serializable {
    private static final long serialVersionUID = 1L;

    /** The name of the resource bundle that has the messages of the library's problems. */
    public static final String BUNDLE = "io.ticketing.problem.problems";

    private final String bundle;
    private final String code;
    private final List<Object> parts;

    /**
     * One whose words are in another bundle than the library's.
     *
     * @param parts problems, which are said in the same language, or anything else, of which its text of now is kept
     */
    public Problem(String bundle, String code, @Nullable Object... parts) {
        this.bundle = bundle;
        this.code = code;
        this.parts = Arrays.stream(parts)
                .<Object>map(part -> part instanceof Problem inner ? inner : String.valueOf(part))
                .toList();
    }

    /** One of the library's. */
    public static Problem of(String code, @Nullable Object... parts) {
        return new Problem(BUNDLE, code, parts);
    }

    /** Words of others, such as the system, a server or a file, which are the same in every language. */
    public static Problem verbatim(String text) {
        return Problem.of("verbatim", text);
    }

    /** What an exception tells. Its message is passed on and never interpreted, since it may be in the system's language. */
    public static Problem from(Throwable failure) {
        if (failure instanceof Carrier carrier) {
            return carrier.problem();
        }
        if (failure.getCause() instanceof Carrier wrapped) {
            return wrapped.problem();
        }
        // That of a file system may be no more than a path.
        String message = failure.getMessage() == null || failure instanceof FileSystemException
                ? failure.toString()
                : failure.getMessage();
        return failure instanceof SocketException ? Problem.of("network", message) : verbatim(message);
    }

    /** Its kind, such as {@code host.unknown}. Later versions may tell more kinds apart. */
    public String code() {
        return code;
    }

    /** What it is about, in the order of its places: strings and other problems. */
    public List<Object> parts() {
        return parts;
    }

    /** In German for a German locale, and in English for any other. */
    public String in(Locale locale) {
        // The root rather than English: English would fall back to the system's language, which may be German.
        Locale language = locale.getLanguage().equals("de") ? Locale.GERMAN : Locale.ROOT;
        return Template.fill(
                ResourceBundle.getBundle(bundle, language).getString(code),
                parts.stream()
                        .map(part -> part instanceof Problem inner ? inner.in(language) : part.toString())
                        .toList());
    }

    /** In English, for logs, files and the command line. */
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

    /** An exception whose message is a problem in English. */
    public interface Carrier {
        /** What the message says. */
        Problem problem();
    }
}
