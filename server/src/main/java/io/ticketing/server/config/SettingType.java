package io.ticketing.server.config;

import io.ticketing.file.PathText;
import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.TypedText;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;

/**
 * How the value of a setting is written, read and checked by itself.
 *
 * @param label stands for the value in help and manual
 * @param expected ends the sentence "Here stands ..." about a file that has something else
 */
public record SettingType<T>(String label, String expected, Shape shape, Function<String, T> reader) {
    /** What a source has to know of a value before it is read. */
    public enum Shape {
        /** One text. */
        TEXT,
        /** Its flag needs no value. */
        SWITCH,
        /** A path, which in the configuration file starts at that file's folder. */
        FILE,
        /** Likewise, of a data directory. */
        DIRECTORY,
        /** Its flag may be repeated, and the file may have a list. */
        REPEATED,
        /** One address for each node, which the file may have as a list. */
        ADDRESSES,
        /** Such addresses, repeated for each wire. */
        ADDRESSES_BY_WIRE
    }

    private static final String AN_ADDRESS = "an address such as db7:5225, without a blank after the colon";
    private static final String A_PORT = "a port, host:port, or off";

    static final SettingType<Boolean> SWITCH =
            new SettingType<>("on|off", "on or off", Shape.SWITCH, SettingType::isOn);
    static final SettingType<Listener> LISTENERS = new SettingType<>(
            "WIRE=HOST:PORT", "a listener such as 0.3=127.0.0.1:5225", Shape.REPEATED, Listener::parse);
    static final SettingType<PeerList> PEER_LISTS =
            new SettingType<>("[WIRE=]HOST:PORT,...", AN_ADDRESS, Shape.ADDRESSES_BY_WIRE, PeerList::parse);
    /** Read later, with the peers, which supply what an address leaves out. */
    static final SettingType<String> LOG_ADDRESSES =
            new SettingType<>("HOST:PORT,...", AN_ADDRESS, Shape.ADDRESSES, text -> text);

    static final SettingType<String> TOKEN_FILE =
            new SettingType<>("FILE", "the path of a file that holds the token", Shape.FILE, text -> text);
    static final SettingType<Path> PEM_FILE =
            new SettingType<>("FILE", "the path of a PEM file", Shape.FILE, PathText::read);
    static final SettingType<Path> DIRECTORY = new SettingType<>(
            "DIR", "the path of a directory", Shape.DIRECTORY, text -> PathText.readDataDirectory(text, Path.of("")));

    /**
     * The value of this text.
     *
     * @throws IllegalArgumentException with a sentence for people
     */
    public T read(String text) {
        try {
            return reader.apply(text);
        } catch (InvalidPathException unreadable) {
            throw new IllegalArgumentException(
                    "This is not a path (" + unreadable.getReason() + "); give " + expected + ".", unreadable);
        }
    }

    static <T> SettingType<T> text(String label, Function<String, T> reader) {
        return new SettingType<>(label, "one value", Shape.TEXT, reader);
    }

    /** One of these words, typed in any case. */
    static SettingType<String> oneOf(String what, List<String> words) {
        String choice = String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
        return text(String.join("|", words), text -> words.stream()
                .filter(text.strip()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(what + " is " + choice + ", not \"" + text + "\".")));
    }

    /** A whole number of at least 1. */
    static SettingType<Integer> count(String what, int byDefault) {
        return number("COUNT", what, 1, byDefault);
    }

    static SettingType<Integer> number(String label, String what, int least, int byDefault) {
        return new SettingType<>(label, "a number", Shape.TEXT, text -> {
            try {
                int value = Integer.parseInt(text.replace("_", ""));
                if (value >= least) {
                    return value;
                }
            } catch (NumberFormatException notANumber) {
                // said below, with the range
            }
            throw new IllegalArgumentException(what + " is a whole number from " + least + " to " + Integer.MAX_VALUE
                    + ", not \"" + text + "\"; the default is " + byDefault + ".");
        });
    }

    /** A duration with its unit, from a minute to a year. */
    static SettingType<Duration> age(String what) {
        return text("DURATION", text -> DurationText.read(text)
                .filter(age -> age.toMinutes() >= 1 && age.toDays() <= 366)
                .orElseThrow(() -> new IllegalArgumentException(
                        what + " is from a minute to a year, such as 90min or 24h, not \"" + text + "\".")));
    }

    /** Where to listen, or empty for off. Without a usual port, one has to be named. */
    static SettingType<Optional<HostPort>> portOrOff(OptionalInt usualPort) {
        return new SettingType<>("[HOST:]PORT|off", A_PORT, Shape.TEXT, text -> {
            try {
                return isOff(text) ? Optional.empty() : Optional.of(address(text, usualPort));
            } catch (IllegalArgumentException unreadable) {
                throw new IllegalArgumentException(unreadable.getMessage() + " Name " + A_PORT + ".", unreadable);
            }
        });
    }

    private static HostPort address(String text, OptionalInt usualPort) {
        HostPort address = HostPort.parse(text, usualPort.orElse(0));
        if (!address.equals(HostPort.parse(text, usualPort.orElse(1)))) {
            throw new IllegalArgumentException("The address " + text + " has no port.");
        }
        return address;
    }

    /** Not 0, which as a port takes a free one. */
    private static boolean isOff(String text) {
        return TypedText.plain(text).matches("(?i)off|no|false|none");
    }

    private static boolean isOn(String text) {
        boolean isOn = TypedText.plain(text).matches("(?i)1|on|yes|true");
        if (!isOn && !isOff(text) && !TypedText.plain(text).equals("0")) {
            throw new IllegalArgumentException(
                    "This is 0 or 1 (also off or on, no or yes, false or true), not \"" + text + "\".");
        }
        return isOn;
    }
}
