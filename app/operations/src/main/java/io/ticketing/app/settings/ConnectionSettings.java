package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The connection settings of a saved server or cluster. Addresses are comma-separated, as users write them.
 *
 * @param observer the addresses of the observer (monitoring) ports, or empty for the default ports
 * @param tls the TLS mode in the format of {@link TlsText}
 * @param wire the protocol version, "0.3" or "0.4"; any other value means that the version is detected
 */
public record ConnectionSettings(String client, String observer, @Nullable String tls, String wire) {
    /** The value of {@code wire} which means that the protocol version is detected from the server's first bytes. */
    public static final String DETECT = "detect";

    /** Applies defaults for the values that are missing in the file. */
    @SuppressWarnings("ConstantValue")
    public ConnectionSettings {
        observer = observer == null ? "" : observer;
        wire = wire == null ? DETECT : wire.strip();
    }

    static ConnectionSettings of(Target target) {
        return new ConnectionSettings(
                target.clientText(),
                target.observerText(),
                TlsText.of(target.tls()),
                target.wire().map(WireVersion::label).orElse(DETECT));
    }

    /**
     * Returns the addresses of the observer (monitoring) ports to show in a form. The text is empty if they are the
     * defaults, so that they follow when the user changes the client address.
     */
    public String observerForForm() {
        return new ConnectForm(client, "", "")
                        .observerByConvention()
                        .filter(observer::equals)
                        .isPresent()
                ? ""
                : observer;
    }

    /** Returns the protocol version if a specific one was chosen. */
    public Optional<WireVersion> wireVersion() {
        return Arrays.stream(WireVersion.values())
                .filter(version -> version.label().equals(wire))
                .findFirst();
    }

    /**
     * Returns a copy in which insecure TLS is replaced by verification against the system's roots. Only the user of
     * this console may turn verification off.
     */
    ConnectionSettings withTlsVerification() {
        ClientTls wanted = TlsText.parse(tls);
        String checked = TlsText.of(wanted instanceof ClientTls.Insecure ? new ClientTls.SystemRoots() : wanted);
        return new ConnectionSettings(client, observer, checked, wire);
    }

    /**
     * Returns these imported settings as a replacement for the local ones. The local tokens are sent to these
     * addresses, so the import cannot change the observer addresses, and can change TLS only if it is locally off or
     * insecure.
     */
    ConnectionSettings importedOver(ConnectionSettings ours) {
        ClientTls own = TlsText.parse(ours.tls);
        boolean isSafer = (own instanceof ClientTls.Off || own instanceof ClientTls.Insecure)
                && !(TlsText.parse(tls) instanceof ClientTls.Off);
        return new ConnectionSettings(client, ours.observer, isSafer ? tls : ours.tls, wire);
    }
}
