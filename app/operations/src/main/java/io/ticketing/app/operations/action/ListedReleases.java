package io.ticketing.app.operations.action;

import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds the entry for a force release in the list of requests. Several locks share one entry, because an entry for
 * each lock would push all other requests out of the list.
 */
final class ListedReleases {
    private final List<RequestEntry> releases;
    private final Map<Long, Integer> indexByToken;
    private final RequestEntry entry;

    /**
     * Creates the single entry that represents these releases in the list of requests.
     *
     * @param nextId supplies the entry's id if there is more than one release
     */
    ListedReleases(List<RequestEntry> releases, LongSupplier nextId) {
        this.releases = new ArrayList<>(releases);
        this.indexByToken = IntStream.range(0, releases.size())
                .boxed()
                .collect(Collectors.toUnmodifiableMap(
                        place -> releases.get(place).fencingToken(), place -> place, (earlier, _) -> earlier));
        RequestEntry first = releases.getFirst();
        this.entry = releases.size() == 1
                ? first
                : RequestEntry.release(
                        nextId.getAsLong(),
                        RequestEntry.Kind.FORCE_RELEASE_BATCH,
                        first.key(),
                        0,
                        first.reason(),
                        first.startedNanos());
    }

    RequestEntry entry() {
        return entry;
    }

    boolean isBatch() {
        return releases.size() > 1;
    }

    /**
     * Returns the status to show for the whole force release, given the results of the individual releases that have
     * finished so far.
     */
    RequestStatus status(List<ReleaseResult> results, long nowNanos) {
        if (!isBatch()) {
            return results.getFirst().status();
        }
        for (int i = results.size() - 1; i >= 0 && releases.get(i).isRunning(); i--) {
            releases.set(i, releases.get(i).ended(results.get(i).status(), nowNanos));
        }
        return new RequestStatus.Batch(List.copyOf(releases), indexByToken);
    }
}
