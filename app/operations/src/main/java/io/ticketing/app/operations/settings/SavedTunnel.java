package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import java.util.Optional;

/**
 * The tunnel of a saved server.
 *
 * @param text the tunnel in the format of {@link Tunnel#text}. A text that was edited to be invalid is kept, so that
 *     the server is never mistaken for one without a tunnel
 * @param isConfirmed whether this console's user has typed or confirmed the tunnel
 */
public record SavedTunnel(String text, boolean isConfirmed) {
    /** No tunnel, which needs no confirmation. */
    public static final SavedTunnel NONE = new SavedTunnel("", true);

    /** Normalizes the text, so that equal tunnels have equal texts. */
    public SavedTunnel {
        text = parse(text).map(Tunnel::text).orElse(text);
        isConfirmed |= text.isEmpty();
    }

    private static Optional<Tunnel> parse(String text) {
        try {
            return Optional.of(Tunnel.parse(text));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the tunnel, or empty if the text is invalid. */
    public Optional<Tunnel> value() {
        return parse(text);
    }

    public boolean isNone() {
        return text.isEmpty();
    }

    /** Returns the {@linkplain TunnelIdentity#qualify identity} of the server with these addresses behind the tunnel. */
    String qualify(String addresses) {
        return value().map(tunnel -> TunnelIdentity.qualify(addresses, tunnel))
                .orElseGet(() -> addresses + TunnelIdentity.VIA + text);
    }
}
