package io.ticketing.server.auth;

import io.ticketing.protocol.ClientToken;
import java.util.Set;

/** The open client connections, as the reloading of tokens sees them. Any thread may call these methods. */
public interface AuthenticatedConnections {
    /** Closes, now or soon, every connection whose token is not among these. */
    void closeUnlessAccepted(AcceptedTokens tokens);

    /** Returns the tokens that at least one open connection has used for its handshake. */
    Set<ClientToken> tokensInUse();
}
