package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.TypedText;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.stream.Stream;

/**
 * The configuration of one client port. Port 0 picks a free port.
 *
 * @param options the ways in which the port deviates from the lock rules in {@code docs/matrix.md}; a port for wire
 *     protocol 0.4 has none
 */
public record Listener(WireVersion wire, HostPort address, Options options) {
    static final List<String> WIRE_LABELS =
            Stream.of(WireVersion.values()).map(WireVersion::label).toList();

    private static final String WAIT_ZERO = "wait-zero=";
    private static final String RETRY = "retry=";
    private static final String EXAMPLE = "write it like 0.3=127.0.0.1:" + HostPort.DEFAULT_CLIENT_PORT + ".";

    /** What an acquire with a wait of 0 means. */
    public enum WaitZero {
        /** The acquire is answered immediately, as cases A1 to A3 in {@code docs/matrix.md} specify. */
        SPECIFICATION,
        /**
         * The acquire waits forever, which wire 0.3 applications rely on. See "published clients" in
         * {@code docs/wire.md}.
         */
        FOREVER
    }

    /** What happens to an acquire that has the same owner and key as the current grant. */
    public enum Retry {
        /** The acquire is treated like any other. */
        SPECIFICATION,
        /**
         * The acquire replaces the grant if an earlier leader made that grant. See "reclaiming a grant" in
         * {@code docs/matrix.md}.
         */
        RECLAIM
    }

    /** The options of a wire 0.3 port. */
    public record Options(WaitZero waitZero, Retry retry) {
        /** The default options, which follow the specification. */
        public static final Options SPECIFICATION = new Options(WaitZero.SPECIFICATION, Retry.SPECIFICATION);
    }

    /** Creates a listener with the default options. */
    public Listener(WireVersion wire, HostPort address) {
        this(wire, address, Options.SPECIFICATION);
    }

    /** Returns a copy with the port that was actually bound. */
    public Listener boundTo(int port) {
        return new Listener(wire, address.withPort(port), options);
    }

    /** Formats the listener as in the configuration: "0.3=127.0.0.1:5225", followed by any non-default options. */
    @Override
    public String toString() {
        return wire.label() + "=" + address
                + (options.waitZero() == WaitZero.FOREVER ? ",wait-zero=forever" : "")
                + (options.retry() == Retry.RECLAIM ? ",retry=reclaim" : "");
    }

    /** Parses {@code WIRE=HOST:PORT}, followed by any number of options in the form {@code ,NAME=VALUE}. */
    static Listener parse(String text) {
        String[] parts = TypedText.plain(text).replaceFirst(",$", "").split(",", -1);
        int equals = parts[0].indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("A listener needs a wire and an address; " + EXAMPLE);
        }
        WireVersion wire = wire(parts[0].substring(0, equals), EXAMPLE);
        HostPort address = HostPort.parse(parts[0].substring(equals + 1), HostPort.DEFAULT_CLIENT_PORT);
        Options options = Options.SPECIFICATION;
        for (int i = 1; i < parts.length; i++) {
            options = withOption(options, wire, parts[i].trim());
        }
        return new Listener(wire, address, options);
    }

    /**
     * Parses a wire protocol version, such as "0.3".
     *
     * @param example the text that ends the error message for an unknown version
     */
    static WireVersion wire(String label, String example) {
        return Stream.of(WireVersion.values())
                .filter(wire -> wire.label().equals(label.trim()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("There is no wire \"" + label.trim() + "\", only "
                        + String.join(" and ", WIRE_LABELS) + "; " + example));
    }

    private static Options withOption(Options options, WireVersion wire, String option) {
        if (option.startsWith(WAIT_ZERO)) {
            return new Options(readWaitZero(wire, option.substring(WAIT_ZERO.length())), options.retry());
        }
        if (option.startsWith(RETRY)) {
            return new Options(options.waitZero(), readRetry(wire, option.substring(RETRY.length())));
        }
        throw new IllegalArgumentException("A listener has no option \"" + option
                + "\". Remove it. A 0.3 listener accepts wait-zero=forever and retry=reclaim.");
    }

    private static WaitZero readWaitZero(WireVersion wire, String value) {
        if (wire != WireVersion.V0_3) {
            throw new IllegalArgumentException("Only a 0.3 listener has the option wait-zero. On wire " + wire.label()
                    + " a wait of 0 is always answered at once. Remove the option.");
        }
        return switch (value) {
            case "forever" -> WaitZero.FOREVER;
            case "specification" -> WaitZero.SPECIFICATION;
            default ->
                throw new IllegalArgumentException(
                        "wait-zero must be \"forever\" or \"specification\", not \"" + value + "\".");
        };
    }

    private static Retry readRetry(WireVersion wire, String value) {
        if (wire != WireVersion.V0_3) {
            throw new IllegalArgumentException("Only a 0.3 listener has the option retry. Wire " + wire.label()
                    + " has no owner by which to recognise a retry. Remove the option.");
        }
        return switch (value) {
            case "reclaim" -> Retry.RECLAIM;
            case "specification" -> Retry.SPECIFICATION;
            default ->
                throw new IllegalArgumentException(
                        "retry must be \"reclaim\" or \"specification\", not \"" + value + "\".");
        };
    }
}
