package io.ticketing.app.drills.run;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientExperience;
import io.ticketing.app.drills.faults.clients.ClientExperience.Condition;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.FaultOrder;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;

/** Provides made-up states of a user's application on the local cluster. The default instant is 0. */
public final class ApplicationSnapshots {
    private ApplicationSnapshots() {}

    /** Returns a client whose only acquire timed out. */
    public static ClientActivity.Client client(int id, boolean connected) {
        ClientActivity.Wait wait = new ClientActivity.Wait(
                List.of(Key.of("account:1")), 0, OptionalLong.of(0), ClientActivity.WaitOutcome.TIMED_OUT);
        return new ClientActivity.Client(
                id,
                "python3",
                OptionalLong.of(4_000L + id),
                connected,
                List.of(wait),
                List.of(),
                List.of(),
                ClientExperience.NONE);
    }

    /** Returns a client that received a grant at each of these seconds, and released it at once. */
    public static ClientActivity.Client served(int id, Condition condition, double... seconds) {
        List<Hold> holds = Arrays.stream(seconds)
                .mapToLong(second -> Math.round(second * 1e9))
                .mapToObj(at -> new Hold(
                        List.of(Key.of("account:1")),
                        at,
                        0,
                        at,
                        at + 1,
                        OptionalLong.of(at),
                        OptionalLong.empty(),
                        Optional.empty()))
                .toList();
        OptionalLong last = OptionalLong.of(holds.getLast().receivedNanos());
        return new ClientActivity.Client(
                id,
                "python3",
                OptionalLong.of(4_000L + id),
                condition != Condition.ENDED,
                List.of(),
                holds,
                List.of(),
                new ClientExperience(holds.size(), last, last, Set.of(0), 1, condition, Map.of()));
    }

    public static InjectedFault fault(int id, ClientFault fault, int client, InjectedFault.State state) {
        boolean isOver = state == InjectedFault.State.OVER;
        return new InjectedFault(
                id,
                FaultOrder.of(fault, client),
                state,
                OptionalInt.of(client),
                0,
                isOver || state == InjectedFault.State.ACTIVE ? OptionalLong.of(0) : OptionalLong.empty(),
                isOver ? OptionalLong.of(0) : OptionalLong.empty(),
                Optional.empty(),
                List.of(),
                OptionalLong.empty(),
                Optional.empty());
    }

    public static ClientActivity activity(List<ClientActivity.Client> clients, InjectedFault... faults) {
        return new ClientActivity(clients, List.of(faults), clients.size(), 0, 0, Long.MIN_VALUE);
    }

    /** Returns the status of three nodes with two connected clients. */
    public static ApplicationStatus twoClients(InjectedFault... faults) {
        return new ApplicationStatus(
                IntStream.range(0, 3)
                        .mapToObj(slot -> new HostPort("127.0.0.1", 40_000 + slot))
                        .toList(),
                activity(List.of(client(1, true), client(2, true)), faults),
                List.of());
    }
}
