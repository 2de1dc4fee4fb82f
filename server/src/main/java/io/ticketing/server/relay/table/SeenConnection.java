package io.ticketing.server.relay.table;

import io.ticketing.server.auth.Credential;
import io.ticketing.server.lock.Effect;
import io.ticketing.server.lock.Requester;
import io.ticketing.server.loop.ConnectionDirectory;
import io.ticketing.server.loop.ConnectionInfo;
import io.ticketing.server.loop.NotServed;
import io.ticketing.server.loop.ReplySink;
import io.ticketing.server.relay.RelayedConnection;
import java.util.LinkedHashMap;
import java.util.Map;

/** An open connection through the relay, with its unanswered requests. */
final class SeenConnection {
    final int node;
    final ConnectionInfo info;
    /** The unanswered requests by their {@linkplain RelayedRequest#id id}. */
    final Map<Long, SeenRequest> unanswered = new LinkedHashMap<>();

    /** Registers the connection in the directory. The relay does not know the names of client tokens. */
    SeenConnection(RelayedConnection relayed, ConnectionDirectory directory) {
        node = relayed.node();
        info = directory.open(relayed.client(), relayed.wire(), Credential.NONE, new NoReplies(unanswered));
    }

    /** Only counts unanswered requests, because a relay never answers in the server's place. */
    private record NoReplies(Map<Long, SeenRequest> unanswered) implements ReplySink {
        @Override
        public int waiting() {
            return unanswered.size();
        }

        @Override
        public void reply(Effect.Reply reply) {}

        @Override
        public void notServed(Requester requester, boolean isAcquire, NotServed why) {}

        @Override
        public void leaderChanged(int slot) {}

        @Override
        public void flush() {}
    }
}
