package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.TypedText;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.stream.Stream;

/**
 * One client port. Port 0 takes a free one.
 *
 * @param waitZero what an acquire with wait 0 means on it; on wire 0.4 always the specification
 */
public record Listener(WireVersion wire, HostPort address, WaitZero waitZero) {
    static final List<String> WIRE_LABELS =
            Stream.of(WireVersion.values()).map(WireVersion::label).toList();

    private static final String WAIT_ZERO = "wait-zero=";
    private static final String EXAMPLE = "write it like 0.3=127.0.0.1:" + HostPort.DEFAULT_CLIENT_PORT + ".";

    /** What an acquire with wait 0 means. */
    public enum WaitZero {
        /** It is answered at once: rows A1 to A3. */
        SPECIFICATION,
        /** It waits for ever, as 0.3 applications rely on. Source: {@code docs/wire.md}, published clients. */
        FOREVER
    }

    /** A port that follows the specification. */
    public Listener(WireVersion wire, HostPort address) {
        this(wire, address, WaitZero.SPECIFICATION);
    }

    /** The same with the port that was taken. */
    public Listener boundTo(int port) {
        return new Listener(wire, address.withPort(port), waitZero);
    }

    /** As in the configuration: "0.3=127.0.0.1:5225", or with ",wait-zero=forever". */
    @Override
    public String toString() {
        return wire.label() + "=" + address + (waitZero == WaitZero.FOREVER ? ",wait-zero=forever" : "");
    }

    /** Reads {@code WIRE=HOST:PORT}, then options, each {@code ,NAME=VALUE}. Wire 0.3 has one: {@code wait-zero=forever}. */
    static Listener parse(String text) {
        String[] parts = TypedText.plain(text).replaceFirst(",$", "").split(",", -1);
        int equals = parts[0].indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("A listener names its wire and its address; " + EXAMPLE);
        }
        WireVersion wire = wire(parts[0].substring(0, equals), EXAMPLE);
        HostPort address = HostPort.parse(parts[0].substring(equals + 1), HostPort.DEFAULT_CLIENT_PORT);
        WaitZero waitZero = WaitZero.SPECIFICATION;
        for (int i = 1; i < parts.length; i++) {
            waitZero = readOption(wire, parts[i].trim());
        }
        return new Listener(wire, address, waitZero);
    }

    /** @param example ends the sentence about a wire that does not exist */
    static WireVersion wire(String label, String example) {
        return Stream.of(WireVersion.values())
                .filter(wire -> wire.label().equals(label.trim()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no wire \"" + label.trim() + "\", only "
                        + String.join(" and ", WIRE_LABELS) + "; " + example));
    }

    private static WaitZero readOption(WireVersion wire, String option) {
        if (!option.startsWith(WAIT_ZERO)) {
            throw new IllegalArgumentException("A listener has no option \"" + option + "\"; leave it out.");
        }
        if (wire != WireVersion.V0_3) {
            throw new IllegalArgumentException("Only a 0.3 listener has wait-zero: on wire " + wire.label()
                    + " a wait of 0 is always answered at once; leave it out.");
        }
        return switch (option.substring(WAIT_ZERO.length())) {
            case "forever" -> WaitZero.FOREVER;
            case "specification" -> WaitZero.SPECIFICATION;
            default ->
                throw new IllegalArgumentException("wait-zero is \"forever\" or \"specification\", not \""
                        + option.substring(WAIT_ZERO.length()) + "\".");
        };
    }
}
