package io.ticketing.server.journal;

import static io.ticketing.server.journal.Entries.incident;
import static io.ticketing.server.journal.Entries.release;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.observer.ObserverToken;
import io.ticketing.observer.proto.EntryRefusal;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.NodeChange;
import io.ticketing.observer.proto.RefusedEntry;
import io.ticketing.protocol.ClientToken;
import io.ticketing.server.StartOutcome;
import io.ticketing.server.TicketingServer;
import io.ticketing.server.auth.MonitorToken;
import io.ticketing.server.config.ServerConfig;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the journal of a real server over its observer port. */
class ServerJournalTest {
    private final long now = System.currentTimeMillis();

    @Test
    void eachTokenWritesOnlyWhatItMay() throws IOException {
        ServerConfig config = ServerConfig.sandbox()
                .withMonitorToken(new MonitorToken("monitor"))
                .withClientToken(ClientToken.of("client"))
                .withObserverToken(ObserverToken.of("observer"));
        try (TicketingServer server = start(config);
                JournalSocket socket = connect(server, "observer")) {
            assertThat(socket.write("observer", incident("a", now), release("a", 1, now, ""))
                            .getRefusedList())
                    .extracting(RefusedEntry::getReason)
                    .containsExactly(EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED, EntryRefusal.ENTRY_REFUSAL_UNAUTHORISED);
            assertThat(socket.write("client", incident("b", now), release("b", 1, now, ""))
                            .getRefusedList())
                    .extracting(RefusedEntry::getIndex)
                    .containsExactly(0);
            assertThat(socket.write("monitor\n", incident("c", now)).getRefusedList())
                    .isEmpty();

            List<JournalEntry> entries = socket.readAll();
            assertThat(entries.getFirst().getNode().getChange()).isEqualTo(NodeChange.NODE_CHANGE_STARTED);
            assertThat(entries)
                    .filteredOn(entry -> entry.getSender().getHost().equals("127.0.0.1"))
                    .extracting(JournalEntry::getId)
                    .containsExactly("b#1", "c");
        }
    }

    private static TicketingServer start(ServerConfig config) {
        return ((StartOutcome.Started) TicketingServer.start(config)).server();
    }

    private static JournalSocket connect(TicketingServer server, String observerToken) throws IOException {
        return new JournalSocket(server.observerAddress().orElseThrow(), observerToken);
    }
}
