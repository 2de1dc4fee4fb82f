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
 * Defines how a setting's value is written, parsed and validated on its own.
 *
 * @param label the placeholder for the value in the help and the manual
 * @param expected a description of a valid value, for error messages
 */
public record SettingType<T>(String label, String expected, Shape shape, Function<String, T> reader) {
    /** The structure of a value, which the command line and the configuration file need to know before parsing it. */
    public enum Shape {
        /** A single string. */
        TEXT,
        /** An on/off setting, whose flag needs no value. */
        SWITCH,
        /** A file path. In the configuration file it is relative to that file's directory. */
        FILE,
        /** The path of a data directory. In the configuration file it is relative to that file's directory. */
        DIRECTORY,
        /** The same, or "off". */
        DIRECTORY_OR_OFF,
        /** A setting whose flag may be repeated, and which may be a list in the configuration file. */
        REPEATED,
        /** One address per node. The configuration file may give them as a list. */
        ADDRESSES,
        /** One list of node addresses per wire protocol version. */
        ADDRESSES_BY_WIRE
    }

    private static final String AN_ADDRESS = "an address such as db7:5225, without a space after the colon";
    private static final String A_PORT = "a port, host:port, or off";

    static final SettingType<Boolean> SWITCH =
            new SettingType<>("on|off", "on or off", Shape.SWITCH, SettingType::isOn);
    static final SettingType<Listener> LISTENERS = new SettingType<>(
            "WIRE=HOST:PORT", "a listener such as 0.3=127.0.0.1:5225", Shape.REPEATED, Listener::parse);
    static final SettingType<PeerList> PEER_LISTS =
            new SettingType<>("[WIRE=]HOST:PORT,...", AN_ADDRESS, Shape.ADDRESSES_BY_WIRE, PeerList::parse);
    /**
     * Raft addresses stay unparsed here, because a missing host or port is filled in later from the node's client
     * address.
     */
    static final SettingType<String> RAFT_ADDRESSES =
            new SettingType<>("HOST:PORT,...", AN_ADDRESS, Shape.ADDRESSES, text -> text);

    static final SettingType<String> TOKEN_FILE =
            new SettingType<>("FILE", "the path of a file that holds the token", Shape.FILE, text -> text);
    static final SettingType<Path> PEM_FILE =
            new SettingType<>("FILE", "the path of a PEM file", Shape.FILE, PathText::read);
    static final SettingType<Path> NAMES_FILE =
            new SettingType<>("FILE", "the path of a table of names", Shape.FILE, PathText::read);
    static final SettingType<Path> DIRECTORY = new SettingType<>(
            "DIR", "the path of a directory", Shape.DIRECTORY, text -> PathText.readDataDirectory(text, Path.of("")));
    static final SettingType<Optional<Path>> DIRECTORY_OR_OFF = new SettingType<>(
            "DIR|off",
            "the path of a directory, or off",
            Shape.DIRECTORY_OR_OFF,
            text -> isOff(text) ? Optional.empty() : Optional.of(DIRECTORY.read(text)));

    /**
     * Parses and validates a value.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public T read(String text) {
        try {
            return reader.apply(text);
        } catch (InvalidPathException unreadable) {
            throw new IllegalArgumentException(
                    "This is not a valid path (" + unreadable.getReason() + "). Specify " + expected + ".", unreadable);
        }
    }

    static <T> SettingType<T> text(String label, Function<String, T> reader) {
        return new SettingType<>(label, "one value", Shape.TEXT, reader);
    }

    /** Returns a type that accepts one of the given words, ignoring case. */
    static SettingType<String> oneOf(String what, List<String> words) {
        String choice = String.join(", ", words.subList(0, words.size() - 1)) + " or " + words.getLast();
        return text(
                String.join("|", words),
                text -> words.stream()
                        .filter(text.strip()::equalsIgnoreCase)
                        .findFirst()
                        .orElseThrow(() ->
                                new IllegalArgumentException(what + " must be " + choice + ", not \"" + text + "\".")));
    }

    /** Returns a type that accepts an integer of at least 1. */
    static SettingType<Integer> count(String what, int byDefault) {
        return number("COUNT", what, 1, byDefault);
    }

    static SettingType<Integer> number(String label, String what, int min, int byDefault) {
        return new SettingType<>(label, "a number", Shape.TEXT, text -> {
            try {
                int value = Integer.parseInt(text.replace("_", ""));
                if (value >= min) {
                    return value;
                }
            } catch (NumberFormatException notANumber) {
                // Text that is not a number gets the same error below as a number that is out of range.
            }
            throw new IllegalArgumentException(what + " must be a whole number from " + min + " to " + Integer.MAX_VALUE
                    + ", not \"" + text + "\"; the default is " + byDefault + ".");
        });
    }

    /** Returns a type that accepts a duration with a unit, from one minute to one year. */
    static SettingType<Duration> age(String what) {
        return text(
                "DURATION",
                text -> DurationText.read(text)
                        .filter(age -> age.toMinutes() >= 1 && age.toDays() <= 366)
                        .orElseThrow(() -> new IllegalArgumentException(
                                what + " must be between a minute and a year, such as 90min or 24h, not \"" + text
                                        + "\".")));
    }

    /**
     * Returns a type that accepts a listen address, or "off" for an empty value. The port is required unless there is a
     * default port.
     */
    public static SettingType<Optional<HostPort>> portOrOff(OptionalInt usualPort) {
        return new SettingType<>("[HOST:]PORT|off", A_PORT, Shape.TEXT, text -> {
            try {
                return isOff(text) ? Optional.empty() : Optional.of(address(text, usualPort));
            } catch (IllegalArgumentException unreadable) {
                throw new IllegalArgumentException(unreadable.getMessage() + " Specify " + A_PORT + ".", unreadable);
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

    /** Returns whether the text means "off". "0" does not, because port 0 picks a free port. */
    static boolean isOff(String text) {
        return TypedText.plain(text).matches("(?i)off|no|false|none");
    }

    private static boolean isOn(String text) {
        boolean isOn = TypedText.plain(text).matches("(?i)1|on|yes|true");
        if (!isOn && !isOff(text) && !TypedText.plain(text).equals("0")) {
            throw new IllegalArgumentException(
                    "The value must be on or off (or yes/no, true/false, 1/0), not \"" + text + "\".");
        }
        return isOn;
    }
}
