package io.ticketing.app.insight.client;

import io.ticketing.app.names.NameTable;
import io.ticketing.app.names.Names;
import io.ticketing.app.words.Formats;
import io.ticketing.protocol.Key;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How keys and those who ask for them are named. */
public final class Subjects {
    private static final Pattern SERIES = Pattern.compile("#([0-9a-f]{8})…?");

    private Subjects() {}

    /** As it may be shown. */
    public static String name(Subject subject) {
        return name(subject, NameTable.EMPTY);
    }

    /** The same, with who is behind it. */
    public static String name(Subject subject, Names names) {
        return switch (subject) {
            case Subject.OfKey(Key key) -> names.key(key);
            case Subject.OfOwner owner -> owner.isSeries() ? series(owner) : Formats.unsigned(owner.owner());
            case Subject.OfConnection(long number, String address) ->
                Formats.unsigned(number) + "  " + names.client(address);
            case Subject.OfAddress(String host) -> names.client(host);
        };
    }

    /** What all owners of a client begin with, in hex. */
    private static String series(Subject.OfOwner owner) {
        return "#" + HexFormat.of().toHexDigits((int) (owner.owner() >>> Integer.SIZE)) + "…";
    }

    /** All of an owner, and beside it the name of the client whose figures it is counted in. */
    public static String exactOwner(long owner) {
        Subject.OfOwner client = new Subject.OfOwner(owner);
        return Formats.unsigned(owner) + (client.isSeries() ? "  " + series(client) : "");
    }

    /** The owner of this name, or of this unsigned number; empty when it is neither. */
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
