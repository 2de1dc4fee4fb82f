package io.ticketing.app.learn.classroom;

import io.ticketing.client.ClientOptions;
import io.ticketing.client.NettyTicketingClient;
import io.ticketing.client.OwnerSource;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.WireVersion;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** The learners who have joined on the web page, each under a secret id. This class is not thread-safe. */
public final class WebLearners implements AutoCloseable {
    private final Map<String, WebLearner> byId = new HashMap<>();
    private final ClassRoster roster;
    private final HostPort lockServer;
    private final LongSupplier nanoTime;
    private final RandomGenerator random;

    /** Creates an empty class. Learners must not be able to predict {@code random}, which supplies their ids. */
    public WebLearners(ClassRoster roster, HostPort lockServer, LongSupplier nanoTime, RandomGenerator random) {
        this.roster = roster;
        this.lockServer = lockServer;
        this.nanoTime = nanoTime;
        this.random = random;
    }

    /** Adds a learner and returns the learner's id, or empty if the class is full. */
    Optional<String> join(String wanted) {
        String id = HexFormat.of().toHexDigits(random.nextLong());
        Optional<String> name = roster.join(id, wanted);
        name.ifPresent(unique -> byId.put(
                id, new WebLearner(unique, this::connect, ownersOf(unique), roster::wasForceReleased, nanoTime)));
        return name.map(_ -> id);
    }

    private LongSupplier ownersOf(String name) {
        OwnerSource owners = new OwnerSource(random);
        return () -> {
            long owner = owners.next();
            roster.assign(owner, name);
            return owner;
        };
    }

    private TicketingClient connect() {
        return NettyTicketingClient.open(ClientOptions.to(lockServer)
                .withWire(Optional.of(WireVersion.V0_3))
                .withoutRetry());
    }

    Optional<WebLearner> find(String id) {
        return Optional.ofNullable(byId.get(id));
    }

    HostPort lockServer() {
        return lockServer;
    }

    ClassState state() {
        return roster.state(nanoTime.getAsLong());
    }

    @Override
    public void close() {
        byId.values().forEach(WebLearner::close);
    }
}
