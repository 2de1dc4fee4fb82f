package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ObserverToken;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.auth.MonitorToken;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The tokens that decide who may write the journal. This class is thread-safe.
 *
 * @param clientTokens supplies the tokens that clients need at present; it is empty for a server that asks for none, and
 *     for a relay, which does not know them
 */
public record JournalAccess(
        MonitorToken monitorToken, ObserverToken observerToken, Optional<Supplier<AcceptedTokens>> clientTokens) {

    boolean takesMonitors() {
        return !monitorToken.isNone() || isOpen();
    }

    private boolean isOpen() {
        return monitorToken.isNone() && observerToken.isNone() && clientTokens.isEmpty();
    }

    Sender identify(String host, ByteString challenge, ByteString proof) {
        byte[] shown = proof.toByteArray();
        Predicate<byte[]> isProved = token ->
                MessageDigest.isEqual(JournalRules.proof(token, challenge).toByteArray(), shown);
        if (isOpen() || monitorToken.isProved(isProved)) {
            return new Sender(host, "", Sender.Right.EVERYTHING);
        }
        if (clientTokens.isEmpty()) {
            return new Sender(host, "", observerToken.isNone() ? Sender.Right.RELEASES : Sender.Right.SEEN_RELEASES);
        }
        return clientTokens
                .get()
                .get()
                .identify(isProved)
                .map(credential -> new Sender(host, credential.name(), Sender.Right.RELEASES))
                .orElseGet(() -> new Sender(host, "", Sender.Right.NOTHING));
    }
}
