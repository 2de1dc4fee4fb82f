package io.ticketing.app.operations.state.session;

import io.ticketing.observer.proto.Judge;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Decides whether a monitor writes the journal, or stands by for another. Times are from the local monotonic clock. This
 * class is not thread-safe.
 */
final class Candidacy {
    /** After a restart of the server, the monitor that wrote before gets this long to connect again. */
    static final long VACANCY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Judge own;
    private OptionalLong takenNanos = OptionalLong.empty();

    Candidacy(Judge own) {
        this.own = own;
    }

    /**
     * Returns the one judge of the service. Nodes disagree only for seconds, because the monitors that are not chosen stop
     * asking.
     */
    static Optional<Judge> chosenAmong(List<Judge> ofNodes) {
        Map<String, Long> seats = ofNodes.stream().collect(Collectors.groupingBy(Judge::getId, Collectors.counting()));
        return ofNodes.stream()
                .min(Comparator.comparing(Judge::getBuiltIn)
                        .thenComparingLong(judge -> -seats.getOrDefault(judge.getId(), 0L))
                        .thenComparing(Judge::getId)
                        .thenComparing(judge -> !judge.getDiagnosing()));
    }

    Judge own() {
        return own;
    }

    /** Returns whether a node that has this judge would refuse this monitor. */
    boolean yieldsTo(Judge other) {
        return !other.getId().equals(own.getId()) && (own.getBuiltIn() || !other.getBuiltIn());
    }

    /** Takes the judge of each node that this monitor reaches, or empty for a node that has none. */
    void follow(List<Optional<Judge>> seats, long nowNanos) {
        boolean isTaken = chosenAmong(seats.stream().flatMap(Optional::stream).toList())
                .filter(chosen -> yieldsTo(chosen) && !isCutOff(chosen, seats))
                .isPresent();
        if (isTaken || (standsBy() && seats.isEmpty())) {
            takenNanos = OptionalLong.of(nowNanos);
        } else if (standsBy() && nowNanos - takenNanos.getAsLong() >= VACANCY_NANOS) {
            takenNanos = OptionalLong.empty();
        }
    }

    /** A judge that has lost most nodes must not keep out an equal monitor that reaches them. */
    private boolean isCutOff(Judge chosen, List<Optional<Judge>> seats) {
        return chosen.getBuiltIn() == own.getBuiltIn()
                && seats.stream().filter(Optional::isEmpty).count() > seats.size() / 2;
    }

    boolean standsBy() {
        return takenNanos.isPresent();
    }
}
