package io.ticketing.app.operations.settings;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The connection settings of a saved server or cluster. Addresses are comma-separated, as users write them.
 *
 * @param observer the addresses of the observer ports, or empty for the default ports
 * @param tls the TLS mode in the format of {@link TlsText}
 * @param wire the protocol version, "0.3" or "0.4"; any other value means that the version is detected
 * @param fingerprint the cluster's identity fingerprint, or empty to use the one from the environment
 */
public record ConnectionSettings(
        String client, String observer, @Nullable String tls, String wire, SavedTunnel tunnel, String fingerprint) {
    /** The value of {@code wire} which means that the protocol version is detected from the server's first bytes. */
    public static final String DETECT = "detect";

    /** Applies defaults for the values that are missing in the file. */
    @SuppressWarnings("ConstantValue")
    public ConnectionSettings {
        observer = observer == null ? "" : observer;
        wire = wire == null ? DETECT : wire.strip();
        fingerprint = fingerprint == null ? "" : fingerprint.strip().toLowerCase(Locale.ROOT);
    }

    /** Creates settings without a tunnel and without a fingerprint. */
    public ConnectionSettings(String client, String observer, @Nullable String tls, String wire) {
        this(client, observer, tls, wire, SavedTunnel.NONE, "");
    }

    /**
     * The form in files. The components must not be renamed.
     *
     * @param client the client addresses, followed by " via " and the tunnel if there is one
     */
    record Stored(
            String client,
            String observer,
            @Nullable String tls,
            String wire,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean tunnelConfirmed,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) String fingerprint) {}

    @JsonValue
    Stored stored() {
        String addresses = tunnel.isNone() ? client : client + TunnelIdentity.VIA + tunnel.text();
        return new Stored(addresses, observer, tls, wire, !tunnel.isNone() && tunnel.isConfirmed(), fingerprint);
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    @SuppressWarnings("ConstantValue")
    static ConnectionSettings from(Stored file) {
        String written = file.client();
        int via = written == null ? -1 : written.indexOf(TunnelIdentity.VIA);
        SavedTunnel tunnel = via < 0
                ? SavedTunnel.NONE
                : new SavedTunnel(written.substring(via + TunnelIdentity.VIA.length()), file.tunnelConfirmed());
        String client = via < 0 ? file.client() : file.client().substring(0, via);
        return new ConnectionSettings(client, file.observer(), file.tls(), file.wire(), tunnel, file.fingerprint());
    }

    static ConnectionSettings of(Target target) {
        return new ConnectionSettings(
                target.clientText(),
                target.observerText(),
                TlsText.of(target.tls()),
                target.wire().map(WireVersion::label).orElse(DETECT),
                new SavedTunnel(target.tunnel().text(), true),
                target.identity().map(IdentityFingerprint::toString).orElse(""));
    }

    /** Returns a copy with other client and observer addresses. */
    public ConnectionSettings at(String clients, String observers) {
        return new ConnectionSettings(clients, observers, tls, wire, tunnel, fingerprint);
    }

    ConnectionSettings with(SavedTunnel other) {
        return new ConnectionSettings(client, observer, tls, wire, other, fingerprint);
    }

    /** Returns the fingerprint, or empty if there is none or it is invalid. */
    public Optional<IdentityFingerprint> identity() {
        try {
            return IdentityFingerprint.ofVariable(fingerprint);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns the names of the fields whose text is not valid. */
    List<String> invalidFields() {
        boolean isClientValid = new ConnectForm(client, "", "").target().isPresent();
        boolean isObserverValid = new ConnectForm(client, observer, "").target().isPresent();
        return Stream.of(
                        (isClientValid || isObserverValid) && tunnel.value().isPresent() ? "" : "client",
                        isObserverValid || !isClientValid ? "" : "observer",
                        TlsText.isValid(tls) ? "" : "tls",
                        wire.isEmpty()
                                        || wire.equalsIgnoreCase(DETECT)
                                        || wireVersion().isPresent()
                                ? ""
                                : "wire",
                        isFingerprintValid() ? "" : "fingerprint")
                .filter(field -> !field.isEmpty())
                .toList();
    }

    /** Returns whether the fingerprint is either valid or absent. */
    public boolean isFingerprintValid() {
        return fingerprint.isEmpty() || identity().isPresent();
    }

    /**
     * Returns the addresses of the observer ports to show in a form. The text is empty if they are the defaults, so
     * that they follow when the user changes the client address.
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
        return new ConnectionSettings(client, observer, checked, wire, tunnel, fingerprint);
    }

    /**
     * Returns these imported settings as a replacement for the local ones. The local tokens are sent to these
     * addresses, so the import cannot change the observer addresses, the tunnel or a saved fingerprint, and can change
     * TLS only if it is locally off or insecure.
     */
    ConnectionSettings importedOver(ConnectionSettings ours) {
        ClientTls own = TlsText.parse(ours.tls);
        boolean isSafer = (own instanceof ClientTls.Off || own instanceof ClientTls.Insecure)
                && !(TlsText.parse(tls) instanceof ClientTls.Off);
        return new ConnectionSettings(
                client,
                ours.observer,
                isSafer ? tls : ours.tls,
                wire,
                ours.tunnel,
                ours.fingerprint.isEmpty() ? fingerprint : ours.fingerprint);
    }
}
