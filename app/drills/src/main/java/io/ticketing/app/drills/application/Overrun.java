package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.Takeover;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Work past a lease, as far as the wire shows it: a grant reached its client, and the client sent the release after the
 * lease had ended, or had sent none when the key was granted again.
 *
 * @param untilNanos when the client sent the release. Without a release, it is when the client asked for the key again,
 *     when its process ended, or the end of the record
 */
record Overrun(Client client, Hold hold, long untilNanos) {
    /** Returns the overruns of all clients, ordered by the ends of their leases. */
    static List<Overrun> allIn(ClientActivity activity, long endNanos) {
        List<Overrun> overruns = new ArrayList<>();
        for (Client client : activity.clients()) {
            for (Hold hold : client.holds()) {
                if (hold.outlastedLease() || wasTakenOverAlive(hold)) {
                    overruns.add(new Overrun(client, hold, endOfWork(client, hold, endNanos)));
                }
            }
        }
        overruns.sort(Comparator.comparingLong(overrun -> overrun.hold.leaseEndNanos()));
        return overruns;
    }

    /** A process that has ended does no more work, so the loss of its lock is harmless. */
    private static boolean wasTakenOverAlive(Hold hold) {
        return hold.takeover()
                .filter(takeover -> takeover.atNanos() < hold.goneNanos().orElse(Long.MAX_VALUE))
                .isPresent();
    }

    private static long endOfWork(Client client, Hold hold, long endNanos) {
        return hold.releasedNanos().orElseGet(() -> client.waits().stream()
                .filter(wait -> wait.startNanos() > hold.receivedNanos())
                .filter(wait -> wait.keys().stream().anyMatch(hold.keys()::contains))
                .mapToLong(Wait::startNanos)
                .findFirst()
                .orElse(hold.goneNanos().orElse(endNanos)));
    }

    Optional<Takeover> takeover() {
        return hold.takeover();
    }

    boolean isReleased() {
        return hold.releasedNanos().isPresent();
    }
}
