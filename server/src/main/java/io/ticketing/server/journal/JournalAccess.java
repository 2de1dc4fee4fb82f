package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.ObserverToken;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.auth.MonitorToken;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The tokens that decide who may write the journal. This class is thread-safe.
 *
 * @param clientTokens supplies the tokens that clients need at present; it is empty for a server that asks for none, and
 *     for a relay, which does not know them
 * @param builtInTokens supplies the tokens that this node and the others have made up for their built-in monitors
 */
public record JournalAccess(
        MonitorToken monitorToken,
        ObserverToken observerToken,
        Optional<Supplier<AcceptedTokens>> clientTokens,
        Supplier<List<MonitorToken>> builtInTokens) {

    /** Creates the access of a server that has made up no token. */
    public JournalAccess(
            MonitorToken monitorToken, ObserverToken observerToken, Optional<Supplier<AcceptedTokens>> clientTokens) {
        this(monitorToken, observerToken, clientTokens, List::of);
    }

    /** Returns whether a monitor that an operator starts can write. */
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
        if (isOpen()
                || monitorToken.isProved(isProved)
                || builtInTokens.get().stream().anyMatch(token -> token.isProved(isProved))) {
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
