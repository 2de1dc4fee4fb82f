package io.ticketing.app.console.views.keys;

import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * An immutable filter for the key table. The text is searched for in the key, in the holder's address, owner and token,
 * and in the names of their services. A {@link KeyPattern} finds its keys. Text between slashes is a regular expression.
 */
public record KeyFilter(String text, boolean contendedOnly, boolean expiredOnly, boolean oursOnly, boolean goneOnly) {
    /** The filter that lets every row pass. */
    public static final KeyFilter NONE = new KeyFilter("", false, false, false);

    /** Creates a filter that passes keys whether or not their holders have disconnected. */
    public KeyFilter(String text, boolean contendedOnly, boolean expiredOnly, boolean oursOnly) {
        this(text, contendedOnly, expiredOnly, oursOnly, false);
    }

    /** Returns the syntax error in the regular expression, or an empty string if there is none. */
    public String problem() {
        try {
            if (isRegex()) {
                var _ = Pattern.compile(regex());
            }
            return "";
        } catch (PatternSyntaxException bad) {
            return bad.getDescription();
        }
    }

    /** Returns whether the filter lets only keys in a certain state pass, which a free key never is. */
    boolean needsState() {
        return contendedOnly || expiredOnly || oursOnly || goneOnly;
    }

    /** Returns the text, unless it is a regular expression. */
    String plainText() {
        return isRegex() ? "" : text.strip();
    }

    private boolean isRegex() {
        return text.length() > 1 && text.startsWith("/") && text.endsWith("/") && !text.contains("/**");
    }

    private String regex() {
        return text.substring(1, text.length() - 1);
    }

    /**
     * Returns the row predicate for the given time. An invalid regular expression matches everything. If
     * {@code goneOnly} is set, this method reads all keys.
     */
    Predicate<KeyRow> at(long nowNanos, NameLookup lookup, LiveKeys keys) {
        HolderStates holders = HolderStates.among(goneOnly ? keys::states : Stream::empty);
        Predicate<String> matcher = matcher();
        Predicate<KeyRow> hasPattern = patternMatcher();
        return row -> (!contendedOnly || row.state().waiters() > 0)
                && (!expiredOnly || row.status(nowNanos) == KeyStatus.EXPIRED)
                && (!oursOnly || row.isOurs())
                && (!goneOnly || (!row.isOurs() && holders.isGone(row.state())))
                && (hasPattern.test(row)
                        || matches(row, matcher)
                        || (!lookup.isEmpty() && matchesService(row.state(), lookup, matcher)));
    }

    private static boolean matchesService(ReportedKey state, NameLookup lookup, Predicate<String> matcher) {
        Predicate<Service> fits = service -> matcher.test(service.name()) || matcher.test(service.team());
        ObservedHolder holder = state.holder();
        return lookup.ofKey(state.key().text()).filter(fits).isPresent()
                || (holder != null
                        && lookup.ofAddress(holder.address()).filter(fits).isPresent());
    }

    /** A pattern applies only to the key, because one such as {@code *:*} would match every holder's address. */
    private Predicate<KeyRow> patternMatcher() {
        KeyPattern pattern = new KeyPattern(KeyText.ofField(text.strip()).toLowerCase(Locale.ROOT));
        return pattern.hasId() ? row -> pattern.matches(row.key().text().toLowerCase(Locale.ROOT)) : _ -> false;
    }

    private Predicate<String> matcher() {
        if (text.isBlank() || !problem().isEmpty()) {
            return _ -> true;
        }
        if (isRegex()) {
            return Pattern.compile(regex()).asPredicate();
        }
        String typed = text.strip();
        // The table shows an escape for a letter that no font has, and the user may type what the table shows.
        String meant = KeyText.ofField(typed);
        return meant.equals(typed) ? containing(typed) : containing(typed).or(containing(meant));
    }

    private static Predicate<String> containing(String part) {
        String wanted = part.toLowerCase(Locale.ROOT);
        return candidate -> candidate.toLowerCase(Locale.ROOT).contains(wanted);
    }

    private boolean matches(KeyRow row, Predicate<String> matcher) {
        if (text.isBlank()) {
            return true;
        }
        String exact = row.key().text();
        String shown = KeyText.escaped(exact);
        return matcher.test(exact)
                || (!shown.equals(exact) && matcher.test(shown))
                || matchesHolder(row.state(), matcher);
    }

    private static boolean matchesTokenName(ObservedHolder holder, Predicate<String> matcher) {
        String name = ClientAddress.tokenName(holder.address());
        return !name.isEmpty() && matcher.test(name);
    }

    private static boolean matchesHolder(ReportedKey state, Predicate<String> matcher) {
        ObservedHolder holder = state.holder();
        return holder != null
                && (matcher.test(ClientAddress.withoutName(holder.address()))
                        || matchesTokenName(holder, matcher)
                        || matcher.test(Long.toUnsignedString(holder.fencingToken()))
                        || matcher.test(Long.toUnsignedString(holder.owner())));
    }
}
