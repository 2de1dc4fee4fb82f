package io.ticketing.app.operations.action.release;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.observer.EntryKey;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.problem.Problem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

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

    /** A busy server, or a node that comes back after a failover, gets this long to answer. */
    private static final long NODE_NANOS = TimeUnit.SECONDS.toNanos(15);

    /** Once the nodes have answered, or one lists the entries, little more can come. */
    private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final JournalLink link;
    private final String operator;
    private final String reason;
    private final long startedNanos;
    private final Deque<SeenLock> unwritten = new ArrayDeque<>();
    private final List<SeenLock> doubtful = new ArrayList<>();

    /** The written entries that are not confirmed yet, or that a connected node has not answered. */
    private final List<JournalEntry> open = new ArrayList<>();

    /** For each of them that all connected nodes have answered at some time, why it is not listed. */
    private final Map<String, Problem> answers = new HashMap<>();

    private OptionalLong newsNanos = OptionalLong.empty();
    private long sentNanos;
    private long pauseNanos = TimeUnit.SECONDS.toNanos(1);
    private int written;
    private int writtenBytes;
    private int leftOut;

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

    /** Writes what is due at this instant of the local monotonic clock, and sends again what the nodes have refused. */
    public void advance(long nowNanos) {
        int answered = answers.size();
        if (open.removeIf(this::noteAnswer) || answers.size() > answered || newsNanos.isEmpty()) {
            newsNanos = OptionalLong.of(nowNanos);
        }
        List<JournalEntry> next = takeUnwritten();
        if (!next.isEmpty()) {
            open.addAll(next);
            newsNanos = OptionalLong.of(nowNanos);
            sentNanos = nowNanos;
            link.write(next);
        } else if (!open.isEmpty() && nowNanos - sentNanos >= pauseNanos) {
            // A relay under load may see a release only after its explanation.
            sentNanos = nowNanos;
            pauseNanos *= 2;
            link.write(open);
        }
    }

    private List<JournalEntry> takeUnwritten() {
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
        return next;
    }

    /** Returns whether the entry needs nothing more. */
    private boolean noteAnswer(JournalEntry entry) {
        JournalLink.Delivery delivery = link.deliveryOf(entry);
        switch (delivery) {
            case JournalLink.Delivery.Pending _ -> {}
            case JournalLink.Delivery.Stored _ -> answers.put(entry.getId(), AppProblem.of("release.unshared.unseen"));
            case JournalLink.Delivery.Refused(Problem why) -> answers.put(entry.getId(), why);
        }
        return !(delivery instanceof JournalLink.Delivery.Pending) && isListed(entry);
    }

    private boolean isListed(JournalEntry entry) {
        return link.journal()
                .find(EntryKey.of(entry))
                .filter(stored -> stored.getRelease().getConfirmed())
                .isPresent();
    }

    private List<JournalEntry> unlisted() {
        return open.stream().filter(entry -> !isListed(entry)).toList();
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

    /** Returns whether every lock that is known to be released is listed, and the connected nodes have answered for it. */
    public boolean isDone() {
        return unwritten.isEmpty() && open.isEmpty();
    }

    /** Returns whether the link has been given every entry, and so offers it to each node that connects. */
    public boolean isWritten() {
        return unwritten.isEmpty();
    }

    /** Returns whether a node may still list what is missing, because it has not answered or is away. */
    public boolean awaitsNode(Nodes nodes) {
        boolean isNodeAway = !nodes.all().stream().allMatch(NodeState::isLive);
        return !unwritten.isEmpty()
                || unlisted().stream().anyMatch(entry -> isNodeAway || !answers.containsKey(entry.getId()));
    }

    /** Returns whether it is time for the {@link #warning}, if there is one. */
    public boolean isSettled(Nodes nodes, long nowNanos) {
        return isDone() || nowNanos - newsNanos.orElse(nowNanos) >= (awaitsNode(nodes) ? NODE_NANOS : REST_NANOS);
    }

    /** Returns a warning if the journal does not list the explanation of some released lock. */
    public Optional<Problem> warning() {
        List<JournalEntry> unlisted = unlisted();
        long missing = (long) unwritten.size() + unlisted.size();
        long all = (long) written + leftOut + unwritten.size();
        if (missing == 0) {
            return leftOut == 0 ? Optional.empty() : Optional.of(AppProblem.of("release.unshared.long", written, all));
        }
        missing += leftOut;
        Problem why = unlisted.stream()
                .flatMap(entry -> Stream.ofNullable(answers.get(entry.getId())))
                .findFirst()
                .orElseGet(() -> AppProblem.of("release.unshared.late"));
        return Optional.of(
                missing == all
                        ? AppProblem.of("release.unshared", why)
                        : AppProblem.of("release.unshared.some", why, missing, all));
    }
}
