package io.ticketing.app.drills.faults.clients;

import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import java.util.Optional;

/** What the relay saw last of a client that has left. */
public enum ClientEnding {
    /** It held no lock, and had no open or failed request. */
    FINISHED,
    /** A fault had closed its connection. */
    CUT,
    UNRELEASED,
    UNANSWERED,
    FAILED;

    /**
     * Returns how the client has left, if its process has ended. A client whose process is unknown has left when it has
     * no connection.
     *
     * @param soonNanos a client that ends within this time after a mishap may have ended because of it
     */
    public static Optional<ClientEnding> of(Client client, long soonNanos) {
        boolean hasLeft = client.experience().condition() == ClientExperience.Condition.ENDED
                || (client.pid().isEmpty() && !client.connected());
        if (!hasLeft) {
            return Optional.empty();
        }
        LooseEnds ends = client.experience().looseEnds();
        ClientEnding work = ofWork(client, ends, soonNanos);
        boolean isCut = ends.cutNanos().isPresent()
                && (work != FINISHED || hasEndedSoonAfter(ends, ends.cutNanos().getAsLong(), soonNanos));
        return Optional.of(isCut ? CUT : work);
    }

    private static ClientEnding ofWork(Client client, LooseEnds ends, long soonNanos) {
        if (ends.hasUnreleasedLock()) {
            return UNRELEASED;
        }
        return switch (ends.lastReply()) {
            case MISSING -> UNANSWERED;
            case FAILURE -> FAILED;
            case SUCCESS ->
                client.waits().isEmpty()
                        ? FINISHED
                        : ofLastAcquire(client.waits().getLast(), ends, soonNanos);
        };
    }

    /** A client that gives up may still release its other locks on its way out. */
    private static ClientEnding ofLastAcquire(Wait wait, LooseEnds ends, long soonNanos) {
        if (wait.endNanos().isPresent()
                && !hasEndedSoonAfter(ends, wait.endNanos().getAsLong(), soonNanos)) {
            return FINISHED;
        }
        return switch (wait.outcome()) {
            case GRANTED -> FINISHED;
            case TIMED_OUT, REFUSED -> FAILED;
            case STILL_WAITING, UNANSWERED -> UNANSWERED;
        };
    }

    private static boolean hasEndedSoonAfter(LooseEnds ends, long nanos, long soonNanos) {
        return ends.endedNanos().orElse(nanos) - nanos <= soonNanos;
    }
}
