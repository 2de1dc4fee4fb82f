package io.ticketing.server.config;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.TypedText;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.stream.Stream;

/**
 * One client port. Port 0 takes a free one.
 *
 * @param options where the port departs from the specification; a port of wire 0.4 never does
 */
public record Listener(WireVersion wire, HostPort address, Options options) {
    static final List<String> WIRE_LABELS =
            Stream.of(WireVersion.values()).map(WireVersion::label).toList();

    private static final String WAIT_ZERO = "wait-zero=";
    private static final String RETRY = "retry=";
    private static final String EXAMPLE = "write it like 0.3=127.0.0.1:" + HostPort.DEFAULT_CLIENT_PORT + ".";

    /** What an acquire with wait 0 means. */
    public enum WaitZero {
        /** It is answered at once: rows A1 to A3. */
        SPECIFICATION,
        /** It waits for ever, as 0.3 applications rely on. Source: {@code docs/wire.md}, published clients. */
        FOREVER
    }

    /** What happens to an acquire that has the owner and the key of the current grant. */
    public enum Retry {
        /** It is treated like any other acquire. */
        SPECIFICATION,
        /** It replaces that grant, if an earlier leader made it. Source: {@code docs/matrix.md}, reclaiming a grant. */
        RECLAIM
    }

    /** The options of a port of wire 0.3. */
    public record Options(WaitZero waitZero, Retry retry) {
        /** The default. */
        public static final Options SPECIFICATION = new Options(WaitZero.SPECIFICATION, Retry.SPECIFICATION);
    }

    /** A port that follows the specification. */
    public Listener(WireVersion wire, HostPort address) {
        this(wire, address, Options.SPECIFICATION);
    }

    /** The same with the port that was taken. */
    public Listener boundTo(int port) {
        return new Listener(wire, address.withPort(port), options);
    }

    /** As in the configuration: "0.3=127.0.0.1:5225", followed by the options that are not the default. */
    @Override
    public String toString() {
        return wire.label() + "=" + address
                + (options.waitZero() == WaitZero.FOREVER ? ",wait-zero=forever" : "")
                + (options.retry() == Retry.RECLAIM ? ",retry=reclaim" : "");
    }

    /** Reads {@code WIRE=HOST:PORT}, then options, each {@code ,NAME=VALUE}. */
    static Listener parse(String text) {
        String[] parts = TypedText.plain(text).replaceFirst(",$", "").split(",", -1);
        int equals = parts[0].indexOf('=');
        if (equals < 0) {
            throw new IllegalArgumentException("A listener names its wire and its address; " + EXAMPLE);
        }
        WireVersion wire = wire(parts[0].substring(0, equals), EXAMPLE);
        HostPort address = HostPort.parse(parts[0].substring(equals + 1), HostPort.DEFAULT_CLIENT_PORT);
        Options options = Options.SPECIFICATION;
        for (int i = 1; i < parts.length; i++) {
            options = withOption(options, wire, parts[i].trim());
        }
        return new Listener(wire, address, options);
    }

    /** @param example ends the sentence about a wire that does not exist */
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
                + "\"; leave it out. A 0.3 listener takes wait-zero=forever and retry=reclaim.");
    }

    private static WaitZero readWaitZero(WireVersion wire, String value) {
        if (wire != WireVersion.V0_3) {
            throw new IllegalArgumentException("Only a 0.3 listener has wait-zero: on wire " + wire.label()
                    + " a wait of 0 is always answered at once; leave it out.");
        }
        return switch (value) {
            case "forever" -> WaitZero.FOREVER;
            case "specification" -> WaitZero.SPECIFICATION;
            default ->
                throw new IllegalArgumentException(
                        "wait-zero is \"forever\" or \"specification\", not \"" + value + "\".");
        };
    }

    private static Retry readRetry(WireVersion wire, String value) {
        if (wire != WireVersion.V0_3) {
            throw new IllegalArgumentException("Only a 0.3 listener has the option retry: wire " + wire.label()
                    + " has no owner by which to recognise a retry; leave it out.");
        }
        return switch (value) {
            case "reclaim" -> Retry.RECLAIM;
            case "specification" -> Retry.SPECIFICATION;
            default ->
                throw new IllegalArgumentException("retry is \"reclaim\" or \"specification\", not \"" + value + "\".");
        };
    }
}
