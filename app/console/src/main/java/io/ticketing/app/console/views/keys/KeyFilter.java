package io.ticketing.app.console.views.keys;

import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An immutable filter for the key table. The text is searched for in the key, in the holder's address, owner and token,
 * and in the names of their services. A {@link KeyPattern} finds its keys, and a {@link WholeAddress} those that it holds.
 * Text between slashes is a regular expression.
 */
public record KeyFilter(String text, boolean contendedOnly, boolean expiredOnly, boolean oursOnly, boolean goneOnly) {
    /** The filter that lets every row pass. */
    public static final KeyFilter NONE = new KeyFilter("", false, false, false);

    /** Creates a filter that passes keys whether or not their holders have disconnected. */
    public KeyFilter(String text, boolean contendedOnly, boolean expiredOnly, boolean oursOnly) {
        this(text, contendedOnly, expiredOnly, oursOnly, false);
    }

    /** Creates the filter that finds this text. */
    public static KeyFilter of(String text) {
        return new KeyFilter(text, false, false, false);
    }

    /** Creates the filter that finds exactly these keys, as a regular expression that the operator can change. */
    public static KeyFilter ofKeys(Stream<Key> keys) {
        return of(keys.map(key -> KeyText.escaped(key).replaceAll("[\\\\^$.|?*+()\\[\\]{}]", "\\\\$0"))
                .collect(Collectors.joining("|", "/^(", ")$/")));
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
        Predicate<KeyRow> hasText = WholeAddress.of(text).map(KeyFilter::heldBy).orElseGet(() -> mentioning(lookup));
        return row -> (!contendedOnly || row.state().waiters() > 0)
                && (!expiredOnly || row.status(nowNanos) == KeyStatus.EXPIRED)
                && (!oursOnly || row.isOurs())
                && (!goneOnly || (!row.isOurs() && holders.isGone(row.state())))
                && hasText.test(row);
    }

    private static Predicate<KeyRow> heldBy(WholeAddress address) {
        return row -> {
            ObservedHolder holder = row.holder();
            return holder != null && address.includes(holder.address());
        };
    }

    private Predicate<KeyRow> mentioning(NameLookup lookup) {
        Predicate<String> matcher = matcher();
        return patternMatcher()
                .or(row ->
                        matches(row, matcher) || (!lookup.isEmpty() && matchesService(row.state(), lookup, matcher)));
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
