package io.ticketing.app.operations.analysis.client;

import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats and parses the display names of keys, owner ids, connections and hosts. */
public final class SubjectNames {
    private static final Pattern SERIES = Pattern.compile("#([0-9a-f]{8})…?");

    private SubjectNames() {}

    /** Returns the name of a key, owner id, connection or host in a form that is safe to display. */
    public static String name(Subject subject) {
        return name(subject, NameTable.EMPTY);
    }

    /**
     * Returns the display name of a key, owner id, connection or host, including the service or host name that
     * {@code lookup} has for it.
     */
    public static String name(Subject subject, NameLookup lookup) {
        return switch (subject) {
            case Subject.OfKey(Key key) -> lookup.key(key);
            case Subject.OfPattern(KeyPattern pattern) -> pattern.shown();
            case Subject.OfOwner owner -> owner.isSeries() ? series(owner) : Formats.unsigned(owner.owner());
            case Subject.OfConnection(long number, String address) ->
                Formats.unsigned(number) + "  " + lookup.client(address);
            case Subject.OfAddress(String host) -> lookup.client(host);
            case Subject.OfName(String name) -> KeyText.escaped(name);
        };
    }

    /** Formats the upper 32 bits of an owner id in hexadecimal. All ids that one client sends share those bits. */
    private static String series(Subject.OfOwner owner) {
        return "#" + HexFormat.of().toHexDigits((int) (owner.owner() >>> Integer.SIZE)) + "…";
    }

    /**
     * Parses an owner id, given either as an unsigned number or as "#" and its upper 32 bits in hexadecimal. Returns
     * empty if the text is neither.
     */
    public static Optional<Subject> owner(String text) {
        Matcher series = SERIES.matcher(text);
        try {
            long number = series.matches()
                    ? Long.parseLong(series.group(1), 16) << Integer.SIZE
                    : Long.parseUnsignedLong(text);
            return Optional.of(new Subject.OfOwner(number));
        } catch (NumberFormatException _) {
            return Optional.empty();
        }
    }
}
