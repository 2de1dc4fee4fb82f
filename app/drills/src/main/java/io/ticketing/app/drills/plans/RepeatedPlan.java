package io.ticketing.app.drills.plans;

import java.util.List;
import java.util.Optional;

/**
 * What came of a plan that was played without an application.
 *
 * @param name the plan's file, for messages
 * @param faults the plan's faults in their order, including those that could not be played
 * @param requests the plan's requests in their order
 */
public record RepeatedPlan(String name, SavedTest saved, List<PlayedFault> faults, List<Compared> requests) {
    /** A request with its number in the plan, its id in the console if it was sent, and what became of it this time. */
    public record Compared(int number, PlannedRequest planned, Optional<Long> id, List<RequestOutcome> outcome) {
        public boolean differs() {
            return !outcome.containsAll(planned.expected())
                    || (outcome.contains(RequestOutcome.NOT_SENT)
                            && planned.expected().isEmpty());
        }
    }

    /** Returns whether the console's request with this id has taken the place of another client. */
    public boolean isStandIn(long id) {
        return requests.stream().anyMatch(request -> request.planned.isStandIn() && request.id.equals(Optional.of(id)));
    }

    public List<Compared> differences() {
        return requests.stream().filter(Compared::differs).toList();
    }

    /** Returns the faults that were never injected. */
    public List<PlayedFault> unplayed() {
        return faults.stream().filter(fault -> fault.startNanos().isEmpty()).toList();
    }
}
