package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import io.ticketing.protocol.WireVersion;
import io.ticketing.tls.ClientTls;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * How a saved server or cluster is reached; addresses as people write them, commas between.
 *
 * @param observer empty for the convention
 * @param tls as {@link TlsText} has it
 * @param wire "0.3" or "0.4"; anything else is found out
 */
public record Access(String client, String observer, @Nullable String tls, String wire) {
    /** The wire is what the server's first bytes say. */
    public static final String DETECT = "detect";

    /** What a file leaves out is by convention. */
    @SuppressWarnings("ConstantValue")
    public Access {
        observer = observer == null ? "" : observer;
        wire = wire == null ? DETECT : wire.strip();
    }

    static Access of(Target target) {
        return new Access(
                target.clientText(),
                target.observerText(),
                TlsText.of(target.tls()),
                target.wire().map(WireVersion::label).orElse(DETECT));
    }

    /** The observer addresses for a form: none where they are the convention's, so that they follow another client address. */
    public String observerToType() {
        return new ConnectForm(client, "", "")
                        .observerByConvention()
                        .filter(observer::equals)
                        .isPresent()
                ? ""
                : observer;
    }

    /** The only wire that is spoken with it, if one was chosen. */
    public Optional<WireVersion> wireVersion() {
        return Arrays.stream(WireVersion.values())
                .filter(version -> version.label().equals(wire))
                .findFirst();
    }

    /** Whom to trust is for each console's user to choose. */
    Access trustingNobodyBlindly() {
        ClientTls wanted = TlsText.parse(tls);
        String checked = TlsText.of(wanted instanceof ClientTls.Insecure ? new ClientTls.SystemRoots() : wanted);
        return new Access(client, observer, checked, wire);
    }

    /**
     * This, from a file that somebody handed on, in place of ours. Our tokens go where it leads, so it names no other observer port, and
     * changes TLS only where ours is off or checks nobody.
     */
    Access importedOver(Access ours) {
        ClientTls own = TlsText.parse(ours.tls);
        boolean isSafer = (own instanceof ClientTls.Off || own instanceof ClientTls.Insecure)
                && !(TlsText.parse(tls) instanceof ClientTls.Off);
        return new Access(client, ours.observer, isSafer ? tls : ours.tls, wire);
    }
}
