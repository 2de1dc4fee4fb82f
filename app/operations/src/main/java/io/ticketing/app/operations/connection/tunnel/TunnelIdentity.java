package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.protocol.HostPort;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tells apart servers that have the same addresses behind different tunnels. */
public final class TunnelIdentity {
    /** The text between a server's addresses and its tunnel. No address can contain it. */
    public static final String VIA = " via ";

    private static final int DIGEST_BYTES = 6;
    private static final Pattern LOOPBACK = Pattern.compile("(?i)localhost|127(\\.\\d+)+|::1");

    private TunnelIdentity() {}

    /** Returns the addresses followed by the tunnel's {@link #label}, or only the addresses if there is no tunnel. */
    public static String qualify(String addresses, Tunnel tunnel) {
        return tunnel instanceof Tunnel.None ? addresses : addresses + VIA + label(tunnel);
    }

    /**
     * Returns a text that identifies the tunnel in links, logs and the keyring. A command's arguments may contain a
     * secret, so the label has their digest instead. Stored tokens are found by this text, so it must never change.
     */
    public static String label(Tunnel tunnel) {
        return tunnel instanceof Tunnel.Command(String template)
                ? "command:" + CommandTemplate.program(template).replaceFirst(".*[/\\\\]", "") + "-" + digest(tunnel)
                : tunnel.text();
    }

    /** Returns twelve hex digits that identify the tunnel in the name of a file. */
    public static String digest(Tunnel tunnel) {
        try {
            byte[] hash =
                    MessageDigest.getInstance("SHA-256").digest(tunnel.text().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, DIGEST_BYTES);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Returns whether both tunnels end on the same host. Two SSH logins may differ in their users and jump hosts. */
    public static boolean haveSameEnd(Tunnel one, Tunnel other) {
        return (one instanceof Tunnel.Ssh first && other instanceof Tunnel.Ssh second)
                ? endOf(first).equals(endOf(second))
                : one.equals(other);
    }

    private static String endOf(Tunnel.Ssh ssh) {
        return ssh.destination().host().toLowerCase(Locale.ROOT) + ":"
                + ssh.destination().port().orElse(22);
    }

    /** Returns whether the address is a loopback address, which means another machine behind each tunnel. */
    public static boolean isLoopback(HostPort address) {
        return LOOPBACK.matcher(address.host()).matches();
    }
}
