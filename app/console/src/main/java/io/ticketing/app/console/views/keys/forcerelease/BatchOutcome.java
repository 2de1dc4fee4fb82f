package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.protocol.Key;
import java.util.Optional;

/** Follows the release of several locks in the console's list of requests. Use it only on the JavaFX thread. */
final class BatchOutcome {
    private final Key firstKey;

    /** The id of the newest request before the release button was pressed. */
    private long lastIdBefore;

    private Optional<RequestStatus> status = Optional.empty();
    private boolean isFinished;

    BatchOutcome(Key firstKey) {
        this.firstKey = firstKey;
    }

    void start() {
        status = Optional.of(new RequestStatus.Running());
    }

    void update(ConsoleState state) {
        if (status.isPresent()) {
            state.requests().stream()
                    .filter(entry -> entry.id() > lastIdBefore && entry.kind() == RequestEntry.Kind.FORCE_RELEASE_BATCH)
                    .filter(entry -> entry.key().equals(firstKey))
                    .findFirst()
                    .ifPresent(entry -> {
                        status = Optional.of(entry.status());
                        isFinished = !entry.isRunning();
                    });
        } else if (!state.requests().isEmpty()) {
            lastIdBefore = state.requests().getFirst().id();
        }
    }

    /** Returns the status of the whole release, or empty until it has started. */
    Optional<RequestStatus> status() {
        return status;
    }

    Optional<RequestStatus> at(int place) {
        return status.map(whole -> whole instanceof RequestStatus.Batch batch
                ? batch.releases().get(place).status()
                : whole);
    }

    boolean isReleased(int place) {
        return at(place).filter(RequestStatus.Released.class::isInstance).isPresent();
    }

    boolean isFinished() {
        return isFinished;
    }
}
