package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientEvent;
import io.ticketing.app.drills.faults.clients.ClientFault;
import io.ticketing.app.drills.faults.clients.InjectedFault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;

/** The faults that a thorough plan still owes to one pattern of keys. */
final class PatternFaults {
    /** After so many stalls in a row without a second holder, the keys evidently have no rival. */
    private static final int MAX_FUTILE_STALLS = 3;

    /** It differs from a stall during the work by having no moment. */
    private static final PlannedFault.OnClient STALL_AFTER_RELEASE =
            new PlannedFault.OnClient(ClientFault.PAUSE, OptionalInt.empty());

    /**
     * One stall after a release can meet no rival, or a holder that writes nothing. The further ones come last, so they
     * are dropped if the stalls during the work show that the keys have no rival.
     */
    private static final int FURTHER_STALLS_AFTER_RELEASE = 2;

    private final Deque<PlannedFault.OnClient> owed = new ArrayDeque<>();
    private int turns;
    private int futileStalls;

    /** Chooses the faults that fit the use. The end of a lease does no harm to keys that are left to expire. */
    PatternFaults(PatternUse use, int stalls) {
        List.of(ClientFault.TIME_OUT, ClientFault.BUSY).forEach(this::owe);
        use.work().ifPresent(work -> {
            owe(ClientFault.CUT_CONNECTION);
            owed.add(STALL_AFTER_RELEASE);
            if (use.lease().compareTo(ClientFault.MAX_LEASE) <= 0) {
                owe(ClientFault.END_LEASE);
                Moments.across(work, stalls)
                        .forEach(moment -> owed.add(new PlannedFault.OnClient(
                                ClientFault.PAUSE, OptionalInt.empty(), OptionalDouble.of(moment))));
            }
            owed.addAll(Collections.nCopies(FURTHER_STALLS_AFTER_RELEASE, STALL_AFTER_RELEASE));
        });
    }

    private void owe(ClientFault fault) {
        owed.add(new PlannedFault.OnClient(fault, OptionalInt.empty()));
    }

    /** Drops the faults of these kinds. Stalls are not dropped, because each has a moment of its own. */
    void skip(Set<ClientFault> kinds) {
        owed.removeIf(action -> action.fault() != ClientFault.PAUSE && kinds.contains(action.fault()));
    }

    boolean isDone() {
        return owed.isEmpty();
    }

    /** Returns how many faults have been played. */
    int turns() {
        return turns;
    }

    PlannedFault next(PatternUse use, Duration patience) {
        PlannedFault.OnClient action = owed.getFirst();
        return new PlannedFault(
                action,
                PlannedFault.Start.NEXT,
                Optional.of(new ClientEvent(1, eventOf(action), Optional.of(use.pattern()))),
                Optional.of(patience),
                Optional.empty());
    }

    private static ClientEvent.Kind eventOf(PlannedFault.OnClient action) {
        if (action.fault().refusesAcquires()) {
            return ClientEvent.Kind.ACQUIRE;
        }
        return action.fault() == ClientFault.CUT_CONNECTION || action.equals(STALL_AFTER_RELEASE)
                ? ClientEvent.Kind.RELEASE
                : ClientEvent.Kind.GRANT;
    }

    /**
     * Takes the result of the {@link #next} fault. A stall during the work that met no second holder is tried again later.
     *
     * @param wasInUse whether a client has used the keys while the fault waited or lasted
     */
    void played(InjectedFault fault, boolean wasInUse, boolean hadSecondHolder) {
        turns++;
        PlannedFault.OnClient action = owed.removeFirst();
        boolean isFutileStall = action.moment().isPresent() && !hadSecondHolder;
        if (!action.equals(STALL_AFTER_RELEASE)) {
            futileStalls = isFutileStall ? futileStalls + 1 : 0;
        }
        if (!wasInUse || futileStalls == MAX_FUTILE_STALLS) {
            owed.clear();
        } else if (isFutileStall && fault.hit()) {
            owed.addLast(action);
        }
    }
}
