package io.ticketing.app.operations.action.release;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.problem.Problem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells the journal who has carried out one force release, and why. It begins when the releases are done, so that it cannot
 * delay them. This class is not thread-safe, and never blocks.
 */
public final class SharedReason {
    /**
     * With these limits, a server takes the entries at once, and they fill at most a quarter of its room for releases. A
     * longer list would push out the explanations of the whole month.
     */
    private static final int MAX_LOCKS = 1_000;

    private static final int MAX_BYTES = 200 * 1024;

    private final JournalLink link;
    private final String operator;
    private final String reason;
    private final long startedNanos;
    private final Deque<SeenLock> unwritten = new ArrayDeque<>();
    private final List<SeenLock> doubtful = new ArrayList<>();
    private final List<JournalEntry> unanswered = new ArrayList<>();
    private int written;
    private int writtenBytes;
    private int refused;
    private int leftOut;
    private Optional<Problem> refusal = Optional.empty();

    /**
     * Prepares the entries, which {@link #advance} writes.
     *
     * @param results one for each lock of the request
     * @param startedNanos when the releases began, by the local monotonic clock
     */
    public SharedReason(
            JournalLink link,
            String operator,
            ForceReleaseRequest request,
            List<ReleaseResult> results,
            long startedNanos) {
        this.link = link;
        this.operator = operator;
        this.reason = request.reason();
        this.startedNanos = startedNanos;
        for (int i = 0; i < results.size(); i++) {
            if (results.get(i) instanceof ReleaseResult.Attempted(ReleaseOutcome outcome)) {
                if (outcome instanceof ReleaseOutcome.Released) {
                    unwritten.add(request.locks().get(i));
                } else if (outcome instanceof ReleaseOutcome.Unknown) {
                    doubtful.add(request.locks().get(i));
                }
            }
        }
    }

    /** Returns whether a reason would be shared, which needs a node whose observer port has answered. */
    public static boolean isPossible(Nodes nodes) {
        return nodes.all().stream().anyMatch(node -> node.facts().welcome().hasJournal());
    }

    /** Returns the locks whose release got no reply, and has not turned out to have happened. */
    public List<SeenLock> doubtful() {
        return List.copyOf(doubtful);
    }

    /** Counts these doubtful locks as released. If something else has ended one, no reader shows its explanation. */
    public void assumeReleased(Set<SeenLock> ended) {
        doubtful.stream().filter(ended::contains).forEach(unwritten::add);
        doubtful.removeIf(ended::contains);
    }

    /** Writes what is due, and returns whether more entries have been answered. */
    public boolean advance() {
        boolean hasNews = unanswered.removeIf(this::noteAnswer);
        Journal journal = link.journal();
        List<JournalEntry> next = new ArrayList<>();
        while (journal.hasClock() && !unwritten.isEmpty()) {
            SeenLock lock = unwritten.remove();
            if (written < MAX_LOCKS && writtenBytes < MAX_BYTES) {
                next.add(entryOf(lock, journal.clock().wallMillisAt(startedNanos)));
                written++;
                writtenBytes += next.getLast().getSerializedSize();
            } else {
                leftOut++;
            }
        }
        if (!next.isEmpty()) {
            unanswered.addAll(next);
            link.write(next);
        }
        return hasNews;
    }

    private boolean noteAnswer(JournalEntry entry) {
        return switch (link.deliveryOf(entry)) {
            case JournalLink.Delivery.Pending _ -> false;
            case JournalLink.Delivery.Stored _ -> true;
            case JournalLink.Delivery.Refused(Problem why) -> {
                refused++;
                refusal = Optional.of(why);
                yield true;
            }
        };
    }

    /** The time is a part of the id, because an entry is never replaced, and an operator may try a lock again. */
    private JournalEntry entryOf(SeenLock lock, long wallMillis) {
        return JournalEntry.newBuilder()
                .setId(Long.toUnsignedString(lock.fencingToken()) + "-" + wallMillis)
                .setWrittenMillis(wallMillis)
                .setRelease(ExplainedRelease.entryOf(lock.key(), lock.fencingToken(), operator, reason)
                        .setHolder(lock.holder()))
                .build();
    }

    /** Returns whether the connected nodes have answered for every lock that is known to be released. */
    public boolean isAnswered() {
        return unwritten.isEmpty() && unanswered.isEmpty();
    }

    /** Returns a warning if no node has the explanation of some released lock. */
    public Optional<Problem> warning() {
        Journal journal = link.journal();
        long missing = refused
                + unwritten.size()
                + unanswered.stream()
                        .filter(entry -> journal.find(EntryKey.of(entry)).isEmpty())
                        .count();
        long all = (long) written + leftOut + unwritten.size();
        if (missing == 0) {
            return leftOut == 0 ? Optional.empty() : Optional.of(AppProblem.of("release.unshared.long", written, all));
        }
        missing += leftOut;
        Problem why = refusal.orElseGet(() -> AppProblem.of("release.unshared.late"));
        return Optional.of(
                missing == all
                        ? AppProblem.of("release.unshared", why)
                        : AppProblem.of("release.unshared.some", why, missing, all));
    }
}
