package io.ticketing.server.frontend;

import io.ticketing.protocol.ClientToken;
import io.ticketing.server.auth.AcceptedTokens;
import io.ticketing.server.auth.AuthenticatedConnections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The open connections of all client ports, by the token of their handshake. */
public final class ConnectionsByToken implements AuthenticatedConnections {
    private static final Logger LOG = LoggerFactory.getLogger(ConnectionsByToken.class);

    private final Executor loop;
    /** Only the lock table's thread changes this map or touches its sets. Other threads read only the keys. */
    private final Map<ClientToken, Set<ClientConnection>> open = new ConcurrentHashMap<>();

    /** Creates an empty index. {@code loop} runs tasks on the lock table's thread. */
    public ConnectionsByToken(Executor loop) {
        this.loop = loop;
    }

    void add(ClientConnection connection) {
        open.computeIfAbsent(connection.credential().token(), _ -> new HashSet<>())
                .add(connection);
    }

    void remove(ClientConnection connection) {
        ClientToken token = connection.credential().token();
        Set<ClientConnection> others = open.get(token);
        if (others != null && others.remove(connection) && others.isEmpty()) {
            open.remove(token);
        }
    }

    @Override
    public Set<ClientToken> tokensInUse() {
        return Set.copyOf(open.keySet());
    }

    @Override
    public void closeUnlessAccepted(AcceptedTokens tokens) {
        loop.execute(() -> close(tokensInUse().stream()
                .filter(token -> !tokens.accepts(token))
                .flatMap(token -> open.getOrDefault(token, Set.of()).stream())
                .toList()));
    }

    private void close(List<ClientConnection> revoked) {
        Map<String, Integer> byName = new HashMap<>();
        for (ClientConnection connection : revoked) {
            byName.merge(connection.credential().name(), 1, Integer::sum);
            remove(connection);
            connection.dismiss();
        }
        byName.forEach((name, count) ->
                LOG.warn("a client token of {} was removed while in use; connections closed: {}", name, count));
    }
}
