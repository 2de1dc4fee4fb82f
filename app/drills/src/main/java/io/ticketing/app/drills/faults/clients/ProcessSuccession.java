package io.ticketing.app.drills.faults.clients;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Decides which ended process a new one replaces. The lock of {@link ClientTraffic} guards it. */
final class ProcessSuccession {
    private static final Duration SHORT_LIFE = Duration.ofSeconds(2);
    /** A fault can keep a small job waiting for long, so a process with few grants also counts as short-lived. */
    private static final int FEW_GRANTS = 3;

    /**
     * A client whose process has ended.
     *
     * @param distance how many of the newcomer's ancestors are below the one that they share
     */
    private record Vacancy(TrackedClient client, TrackedProcess last, long endedNanos, int distance) {
        boolean wasShortLived() {
            return client.grantsOfProcess() <= FEW_GRANTS || endedNanos - last.foundNanos < SHORT_LIFE.toNanos();
        }
    }

    private final ProcessTable processes;
    private final List<TrackedClient> clients;

    ProcessSuccession(ProcessTable processes, List<TrackedClient> clients) {
        this.processes = processes;
        this.clients = clients;
    }

    boolean hasVacancyFor(TrackedProcess newcomer) {
        return !vacanciesFor(newcomer).isEmpty();
    }

    /** Returns the client that the newcomer continues, and marks the short-lived ones that are left over. */
    Optional<TrackedClient> admit(TrackedProcess newcomer) {
        List<Vacancy> vacancies = vacanciesFor(newcomer);
        vacancies.stream()
                .filter(vacancy -> vacancy.wasShortLived() && vacancy.last().resembles(newcomer))
                .forEach(vacancy -> vacancy.client().isLeftOver = true);
        // A series of small jobs must stay in its own lane when a worker next to it crashes.
        return vacancies.stream()
                .max(Comparator.comparingInt((Vacancy vacancy) -> -vacancy.distance())
                        .thenComparing(vacancy -> vacancy.client().tally.hasRequests())
                        .thenComparing(vacancy -> vacancy.last().resembles(newcomer))
                        .thenComparing(Vacancy::wasShortLived)
                        .thenComparingLong(vacancy -> vacancy.endedNanos() - newcomer.foundNanos))
                .map(Vacancy::client);
    }

    private List<Vacancy> vacanciesFor(TrackedProcess newcomer) {
        return clients.stream()
                .flatMap(client -> client.endedProcess().flatMap(last -> vacancy(client, last, newcomer)).stream())
                .toList();
    }

    /**
     * Only new wrappers may stand between the newcomer and the shared ancestor. An ancestor that had clients while the
     * ended process still ran is another loop or supervisor.
     */
    private Optional<Vacancy> vacancy(TrackedClient client, TrackedProcess last, TrackedProcess newcomer) {
        long endedNanos = last.endedNanos().orElseThrow();
        return processes
                .nearestLivingAncestor(last)
                .map(newcomer.ancestors::indexOf)
                .filter(distance -> distance >= 0)
                .filter(distance -> newcomer.ancestors.stream()
                        .limit(distance)
                        .allMatch(wrapper -> wrapper.foundNanos() - endedNanos >= 0))
                .map(distance -> new Vacancy(client, last, endedNanos, distance));
    }
}
