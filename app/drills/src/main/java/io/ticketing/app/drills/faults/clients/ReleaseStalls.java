package io.ticketing.app.drills.faults.clients;

import io.ticketing.protocol.Key;
import io.ticketing.server.relay.ReplyGate;
import io.ticketing.server.relay.ReplyGate.Verdict;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Stalls clients just after their releases, which finds a commit that follows the release. A client may not wait for the
 * reply, so it is paused as soon as the relay sees the request. A signal takes time, so the reply is held back too. The
 * lock of {@link ClientTraffic} guards this class.
 */
final class ReleaseStalls {
    private static final Duration POLL = Duration.ofMillis(10);

    private final Machine machine;
    private final ClientDirectory directory;
    private final ClientPauses pauses;
    private final Map<ArmedFault, ReleaseStall> running = new LinkedHashMap<>();

    ReleaseStalls(Machine machine, ClientDirectory directory, ClientPauses pauses) {
        this.machine = machine;
        this.directory = directory;
        this.pauses = pauses;
    }

    /** Stalls the client that has just sent this release, unless a later release suits the fault better. */
    void aim(ArmedFault fault, TrackedConnection releaser, Span.Holding hold, Optional<Duration> work) {
        List<Key> keys = fault.namedAmong(hold.keys);
        if (hold.asHold().outlastedLease() || isAheadOfRivals(releaser, keys)) {
            return;
        }
        ReleaseStall stall = new ReleaseStall(releaser, hold, keys, work, fault.order.duration());
        running.put(fault, stall);
        fault.hit(hold, machine.nanos(), machine.nanos());
        fault.isStalling = true;
        releaser.process.ifPresent(
                process -> pauses.pauseWhile(() -> fault.isStalling, fault, process.description.pid(), stall::paused));
        watch(fault, stall);
    }

    /** Returns whether another thread of the same process will get the key before a process that waits too. */
    private boolean isAheadOfRivals(TrackedConnection releaser, List<Key> keys) {
        List<Boolean> areOwn = directory.connections().stream()
                .flatMap(connection -> connection.replies.pending())
                .filter(open ->
                        open instanceof OpenRequest.Acquire acquire && !Collections.disjoint(acquire.span().keys, keys))
                .sorted(Comparator.comparingLong(open -> open.request().id()))
                .map(open -> open.asker().sharesProcessWith(releaser))
                .toList();
        return areOwn.contains(false) && areOwn.getFirst();
    }

    private void watch(ArmedFault fault, ReleaseStall stall) {
        if (stall.isOverAt(machine.nanos())) {
            end(fault);
        } else if (fault.isStalling) {
            pauses.after(POLL, () -> watch(fault, stall));
        }
    }

    /** Decides about the first answer to the release of this hold. */
    Verdict onAnswer(Span.Holding hold, boolean wasReleased) {
        for (ReleaseStall stall : running.values()) {
            if (stall.hold.equals(hold)) {
                return new ReplyGate.Delay(stall.answered(wasReleased, machine.nanos()));
            }
        }
        return ReplyGate.PASS;
    }

    void onGrant(Span.Holding hold) {
        running.values().forEach(stall -> stall.granted(hold));
    }

    /** Ends the fault's stall, if it has one that still lasts. */
    void end(ArmedFault fault) {
        ReleaseStall stall = running.remove(fault);
        if (stall != null) {
            fault.isStalling = false;
            fault.afterRelease = Optional.of(stall.outcomeAt(machine.nanos()));
            fault.endAt(machine.nanos());
            pauses.resume(fault);
        }
    }
}
