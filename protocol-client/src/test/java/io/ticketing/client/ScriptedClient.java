package io.ticketing.client;

import io.ticketing.protocol.HostPort;
import io.ticketing.wire.v03.reply.Reply;
import java.time.Duration;
import java.util.List;

/** Offers a real client and a {@link ScriptedServer} of wire 0.3, in virtual time, to the tests of other packages. */
public final class ScriptedClient implements AutoCloseable {
    private final ClientFixture fixture = new ClientFixture();
    private final HostPort address = fixture.address("server");
    private final ScriptedServer server = fixture.serve(address);

    public final TicketingClient client = fixture.open(ClientOptions.to(address));

    /** Returns the requests of the latest connection. */
    public List<Object> requests() {
        fixture.runDueTasks();
        return server.peer().requests();
    }

    public void reply(Reply... replies) {
        server.peer().reply(replies);
    }

    public void disconnect() {
        server.peer().close();
    }

    public void stopListening() {
        server.stop();
    }

    public void advanceTime(Duration time) {
        fixture.advanceTime(time);
    }

    @Override
    public void close() {
        fixture.close();
    }
}
