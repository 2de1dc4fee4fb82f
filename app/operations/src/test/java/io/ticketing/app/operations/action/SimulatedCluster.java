package io.ticketing.app.operations.action;

import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.state.Store;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.InitialHolder;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.Predicate;

/** Three nodes with the real lock table, a console and another client, in virtual time. Node 0 leads first. */
public final class SimulatedCluster {
    public final VirtualTime time = new VirtualTime();

    private final SimulatedService service = new SimulatedService(SimulatedService.Kind.CLUSTER, "node", time, _ -> {});
    private final SimulatedNetwork network = new SimulatedNetwork(service, time, new Random(1), 0.01);
    private final SimulatedConsole console = new SimulatedConsole(network, AuditTrails.inMemory());
    private final TicketingClient other = new SimulatedClient(network, _ -> {});
    private long lastOwner;

    public Store store() {
        return console.store;
    }

    public void run(Intent intent) {
        console.runner.run(intent);
    }

    public void pass(double seconds) {
        network.pass(seconds);
    }

    public OptionalInt leader() {
        return service.leader().stream().mapToInt(life -> life.slot).findFirst();
    }

    /** Kills the leader for so long. The next node takes over after half a second. */
    public void killLeader(double downSeconds) {
        killLeader(downSeconds, 0.5);
    }

    public void killLeader(double downSeconds, double electionSeconds) {
        service.crash(downSeconds, electionSeconds, (leader().orElseThrow() + 1) % 3);
    }

    /** Lets the other client take a key if it is free. */
    public void takeAsOther(Key key, int leaseSeconds) {
        var _ = other.acquire(new AcquireRequest(KeySet.of(key), 0, leaseSeconds, ++lastOwner));
    }

    /** Lets the other client release a key if it holds it. */
    public void releaseAsOther(Key key) {
        release(key, holder -> !HandOwners.isByHand(holder.owner()));
    }

    /** Lets the other client release a key, whoever holds it. */
    public void releaseAnyLock(Key key) {
        release(key, _ -> true);
    }

    private void release(Key key, Predicate<InitialHolder> isWanted) {
        service.holders().stream()
                .filter(holder -> holder.keys().first().equals(key) && isWanted.test(holder))
                .forEach(holder -> {
                    var _ = other.release(new ReleaseRequest(holder.keys(), holder.fencingToken()));
                });
    }
}
