package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.arguments.EscapedOption;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.KeyOrder;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that select keys. */
class KeyFilterOption extends CommandPart {
    @Option(
            names = "--prefix",
            paramLabel = "TEXT",
            description = "Select only keys that start with this text, or with a pattern such as order:*.")
    private String prefix = "";

    @Mixin
    private EscapedOption escaped = new EscapedOption();

    @Option(
            names = "--filter",
            paramLabel = "TEXT",
            description = "Select only keys that contain this text or match this pattern, ignoring case. Text between"
                    + " slashes is a case-sensitive regular expression.")
    private String filter = "";

    @Option(names = "--contended", description = "Select only keys that have waiters.")
    private boolean contended;

    @Option(names = "--expired", description = "Select only keys whose lease has ended.")
    private boolean expired;

    @Option(names = "--gone", description = "Select only keys whose holder has disconnected.")
    private boolean gone;

    /** Throws a usage error if the filter is invalid. */
    void validate() {
        if (!problem().isEmpty()) {
            throw usageError("--filter is not a valid regular expression: " + problem());
        }
        // The text of the option, because a live table changes its filter with each keystroke.
        escaped.warnOfInvisible(spec.commandLine().getParseResult().matchedOptionValue("--filter", ""));
    }

    /** Returns a subscription that leaves out as many of the other keys as the server can. */
    ObserverSubscription subscription(int count, KeyOrder order, boolean events, boolean fromOldest) {
        validate();
        return new ObserverSubscription(
                prefix().literalPrefix(),
                contended,
                expired,
                filter.isEmpty() && !gone && !prefix().hasId() ? count : 0,
                order,
                Set.of(),
                events,
                fromOldest,
                1_000);
    }

    /** Returns whether keys are selected by their names. */
    boolean selectsByName() {
        return !prefix.isEmpty() || !filter.isEmpty();
    }

    /** Returns whether keys are selected by their waiters, their leases or their holders. */
    boolean selectsByState() {
        return contended || expired || gone;
    }

    /** Reads a key or a pattern as it reads the prefix. */
    KeyPattern read(String typed) {
        return new KeyPattern(escaped.read(typed));
    }

    KeyPattern prefix() {
        return read(prefix);
    }

    /**
     * Returns the filter that a live server would apply for these options at this instant. Replaying a recording needs
     * this filter, because a recording contains all keys.
     */
    Predicate<ReportedKey> subscribedAt(long nanos) {
        Predicate<Key> hasPrefix = prefixMatcher();
        return key ->
                hasPrefix.test(key.key()) && (!contended || key.waiters() > 0) && (!expired || key.isExpiredAt(nanos));
    }

    /** Applies the options that the server does not, to one of these keys. */
    Predicate<ReportedKey> matcher(List<ReportedKey> keys) {
        Predicate<Key> passes = prefixMatcher().and(keyMatcher());
        Predicate<ReportedKey> isWantedHolder = gone ? HolderStates.among(keys::stream)::isGone : _ -> true;
        return key -> passes.test(key.key()) && isWantedHolder.test(key);
    }

    /**
     * Returns the predicate for {@code --filter}. It matches nothing while the filter is an invalid regular expression.
     */
    Predicate<Key> keyMatcher() {
        if (filter.isEmpty()) {
            return _ -> true;
        }
        if (isRegex()) {
            // A pattern of paths, such as /home/*/, also stands between slashes.
            KeyPattern paths = new KeyPattern(filter);
            Predicate<Key> isPath = key -> paths.hasId() && paths.matches(key);
            return problem().isEmpty() ? matching(regex().asPredicate()).or(isPath) : _ -> false;
        }
        String wanted = filter.toLowerCase(Locale.ROOT);
        return key -> KeyPattern.finds(wanted, KeyText.escaped(key).toLowerCase(Locale.ROOT))
                || KeyPattern.finds(wanted, key.text().toLowerCase(Locale.ROOT));
    }

    /** Returns the predicate for {@code --prefix} and {@code --filter}. An invalid filter is a usage error. */
    Predicate<Key> validatedKeyMatcher() {
        validate();
        return prefixMatcher().and(keyMatcher());
    }

    /** Applies {@code --prefix} and a valid {@code --filter} to a name that need not be a valid key, such as a client's. */
    Predicate<String> nameMatcher() {
        Predicate<String> isFound = isRegex()
                ? regex().asPredicate()
                : name -> KeyPattern.finds(filter.toLowerCase(Locale.ROOT), name.toLowerCase(Locale.ROOT));
        return isFound.and(name -> name.startsWith(prefix().text()));
    }

    /** Returns the host that {@code --filter} names in full, if it does. */
    Optional<WholeAddress> wholeAddress() {
        return WholeAddress.of(filter);
    }

    /** The server knows no patterns, so it applies only the part of the prefix before the first star. */
    private Predicate<Key> prefixMatcher() {
        return prefix.isEmpty() ? _ -> true : new KeyPattern(prefix().text() + "**")::matches;
    }

    private boolean isRegex() {
        return filter.length() > 1 && filter.startsWith("/") && filter.endsWith("/") && !filter.contains("/**");
    }

    private static Predicate<Key> matching(Predicate<String> pattern) {
        return key -> pattern.test(key.text());
    }

    private Pattern regex() {
        return Pattern.compile(filter.substring(1, filter.length() - 1));
    }

    /** Returns the syntax error in the regular expression, or an empty string if there is none. */
    String problem() {
        try {
            var _ = isRegex() ? regex() : null;
            return "";
        } catch (PatternSyntaxException bad) {
            return bad.getDescription();
        }
    }

    String text() {
        return filter;
    }

    void clearText() {
        filter = "";
    }

    /** Appends a typed character to the filter. Backspace removes the last character. */
    void type(char letter) {
        if (letter == 127 || letter == '\b') {
            filter = filter.isEmpty() ? "" : filter.substring(0, filter.offsetByCodePoints(filter.length(), -1));
        } else if (!Character.isISOControl(letter)) {
            filter += letter;
        }
    }
}
