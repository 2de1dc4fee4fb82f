package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.NodeControl;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientControl;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import io.ticketing.app.operations.platform.words.AppProblem;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** A fault that the player has injected, and that has not ended yet. */
sealed interface ActiveFault {
    /** Returns whether it is time to call {@link #end}. */
    boolean isDue(long nowNanos);

    /** Undoes the fault, if it still lasts. */
    PlayedFault end(long nowNanos) throws IOException, InterruptedException;

    /** A fault of a node, which the player undoes. */
    record OfNode(
            PlannedFault planned,
            PlacedFault fault,
            long startNanos,
            long dueNanos,
            NodeControl nodes,
            ClientControl clients)
            implements ActiveFault {
        @Override
        public boolean isDue(long nowNanos) {
            return nowNanos - dueNanos >= 0;
        }

        @Override
        public PlayedFault end(long nowNanos) throws IOException, InterruptedException {
            nodes.undo(fault);
            return new PlayedFault(
                    planned,
                    Optional.of(fault),
                    OptionalInt.empty(),
                    OptionalLong.of(startNanos),
                    OptionalLong.of(nowNanos),
                    clients.wasActiveSince(startNanos) ? Optional.empty() : Optional.of(AppProblem.of("plan.idle")));
        }
    }

    /** A fault of a client, which ends by itself. */
    record OfClient(PlannedFault planned, int id, ClientControl clients) implements ActiveFault {
        @Override
        public boolean isDue(long nowNanos) {
            return clients.fault(id).state() != InjectedFault.State.ACTIVE;
        }

        @Override
        public PlayedFault end(long nowNanos) {
            clients.undo(id);
            InjectedFault fault = clients.fault(id);
            return new PlayedFault(
                    planned,
                    Optional.empty(),
                    fault.client(),
                    fault.startNanos(),
                    OptionalLong.of(fault.endNanos().orElse(nowNanos)),
                    Optional.empty());
        }
    }
}
