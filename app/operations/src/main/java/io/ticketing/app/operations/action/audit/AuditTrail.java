package io.ticketing.app.operations.action.audit;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.RecalledLock;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Logs each request before it is sent, and logs its outcome each time more becomes known about it. This class is not
 * thread-safe.
 */
public final class AuditTrail implements AutoCloseable {
    private final AuditLog log;
    private final Adoptions adoptions;
    private final InstantSource clock;
    private final String operator;
    private final String run;
    private final Consumer<Problem> problems;
    private final Map<Long, TrackedRequest> followed = new HashMap<>();
    /**
     * The outcomes that could not be written yet. The list stays short, because no new requests are sent while the file
     * cannot be written.
     */
    private final List<AuditLine> unwritten = new ArrayList<>();

    private final Map<Long, TrackedRequest> recalled = new HashMap<>();

    private boolean hasNewOutcomes;

    /**
     * A request that is about to be sent.
     *
     * @param keys all keys that the request affects
     * @param holder the address of the client whose lock the request takes, or an empty string
     * @param serverId the id of the server process that is observed, or an empty string
     */
    public record Request(RequestEntry entry, KeySet keys, String holder, String serverId) {
        public Request(RequestEntry entry, KeySet keys, String holder) {
            this(entry, keys, holder, "");
        }
    }

    /** A request whose outcome may still change. */
    private static final class TrackedRequest {
        private final AuditLine intent;
        private final Tunnel tunnel;
        private boolean listed;
        private String node;
        private @Nullable AuditOutcome written;

        TrackedRequest(AuditLine intent, Tunnel tunnel) {
            this.intent = intent;
            this.tunnel = tunnel;
            this.node = intent.node();
        }

        /** Notes the address to which the request was last sent, unless that is empty. */
        void sentTo(String address) {
            String qualified = TunnelIdentity.qualify(address, tunnel);
            if (!address.isEmpty() && !qualified.equals(node)) {
                node = qualified;
                written = null;
            }
        }
    }

    /**
     * Creates a trail that writes to the given log.
     *
     * @param operator the name of the operating system user
     * @param run an id that distinguishes this run of the program from all others
     * @param problems called when an outcome could not be written
     */
    public AuditTrail(AuditLog log, InstantSource clock, String operator, String run, Consumer<Problem> problems) {
        this.log = log;
        this.adoptions = new Adoptions(log);
        this.clock = clock;
        this.operator = operator;
        this.run = run;
        this.problems = problems;
    }

    /** Creates a trail for the current process and user. */
    public static AuditTrail ofThisProcess(AuditLog log, Consumer<Problem> problems) {
        return new AuditTrail(
                log, InstantSource.system(), System.getProperty("user.name", ""), AuditRuns.begin(), problems);
    }

    /**
     * Logs a request that is about to be sent.
     *
     * @param node the address to which the request will be sent
     * @param keys all keys that the request affects
     * @return empty once the line is on the disk; otherwise the error, and the request must not be sent
     */
    public Optional<Problem> begin(Target target, String node, RequestEntry entry, KeySet keys) {
        return begin(target, node, List.of(new Request(entry, keys, "")));
    }

    /** Logs several requests that are about to be sent. If an error is returned, none of the requests may be sent. */
    public Optional<Problem> begin(Target target, String node, List<Request> requests) {
        var _ = writeOutcomes();
        Map<Long, AuditLine> lines = new LinkedHashMap<>();
        requests.forEach(each -> lines.put(each.entry().id(), intent(target, node, each)));
        Optional<Problem> problem = log.appendAll(List.copyOf(lines.values()));
        if (problem.isEmpty()) {
            lines.forEach((id, line) -> followed.put(id, new TrackedRequest(line, target.tunnel())));
        }
        return problem;
    }

    /** Returns the name of the operating system user. */
    public String operator() {
        return operator;
    }

    /** Returns the id that the lines of this request have. Any thread may call this method. */
    public String idOf(RequestEntry entry) {
        return entry.origin().isRecalled() ? entry.origin().auditId() : run + "-" + entry.id();
    }

    /** Reads the acquires that may still hold their locks, except those of another console that is still open. Any thread may call this method, which blocks. */
    public List<UnfinishedAcquire> unfinishedAcquires() {
        return UnfinishedAcquire.among(log.lines(), operator, clock.instant()).stream()
                .filter(acquire ->
                        !AuditRuns.belongsToOtherOpenRun(acquire.last().id(), run))
                .toList();
    }

    /** Turns these acquires into requests. The file continues each of them once it appears in the list of requests. */
    public List<RecalledLock> recall(List<UnfinishedAcquire> found, Target target, LongSupplier ids, long nowNanos) {
        Instant now = clock.instant();
        List<RecalledLock> locks = new ArrayList<>();
        recalled.clear();
        for (UnfinishedAcquire acquire : found) {
            RequestEntry entry = acquire.entry(ids.getAsLong(), now, nowNanos);
            TrackedRequest known = new TrackedRequest(acquire.last(), target.tunnel());
            known.written = AuditOutcome.of(entry);
            recalled.put(entry.id(), known);
            locks.add(new RecalledLock(
                    entry,
                    acquire.last().profile().equals(target.name()),
                    acquire.terms().serverId(),
                    () -> adoptions.claim(acquire.last().id())));
        }
        return locks;
    }

    /** Returns the {@linkplain AuditLine#action action} of a single request, as the file stores it. */
    public static String actionOf(RequestEntry entry) {
        return entry.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private AuditLine intent(Target target, String node, Request request) {
        RequestEntry entry = request.entry();
        return new AuditLine(
                idOf(entry),
                AuditLine.Stage.INTENT,
                clock.instant().toString(),
                operator,
                target.name(),
                TunnelIdentity.qualify(node, target.tunnel()),
                actionOf(entry),
                entry.key().text(),
                request.keys().keys().stream()
                        .filter(other -> !other.equals(entry.key()))
                        .map(Key::text)
                        .toList(),
                entry.isAcquire() ? "" : Long.toUnsignedString(entry.fencingToken()),
                request.holder(),
                "",
                entry.reason(),
                "",
                "",
                null,
                entry.isFromConsole()
                        ? new AuditLine.Terms(
                                Long.toUnsignedString(entry.owner()),
                                entry.waitSeconds(),
                                entry.leaseSeconds(),
                                request.serverId())
                        : null);
    }

    /**
     * Logs new outcomes, which are given by request id. Requests that were not logged with {@link #begin} are ignored.
     */
    public void ended(Map<Long, RequestStatus> statuses, String node) {
        statuses.forEach((id, status) -> {
            TrackedRequest known = followed.get(id);
            if (known != null) {
                known.sentTo(node);
                note(known, AuditOutcome.of(status));
            }
        });
        writeNewOutcomes();
    }

    /** Stops tracking the requests with these ids. */
    public void forget(Set<Long> ids) {
        ids.forEach(followed::remove);
    }

    /** Compares the list of requests with what has been logged, and logs the new outcomes. */
    public void follow(List<RequestEntry> requests) {
        Map<Long, RequestEntry> listed = new HashMap<>();
        requests.forEach(entry -> listed.put(entry.id(), entry));
        listed.keySet().stream().filter(recalled::containsKey).forEach(id -> followed.put(id, recalled.remove(id)));
        followed.forEach((id, known) -> follow(known, listed.get(id)));
        followed.entrySet().removeIf(each -> each.getValue().listed && !listed.containsKey(each.getKey()));
        writeNewOutcomes();
        adoptions.keepOnly(id -> Stream.concat(followed.values().stream(), recalled.values().stream())
                .anyMatch(known -> known.intent.id().equals(id)));
    }

    private void follow(TrackedRequest known, @Nullable RequestEntry entry) {
        if (entry == null) {
            if (known.listed) {
                unknownUnlessWritten(known, AppProblem.of("audit.unfollowed"));
            }
            return;
        }
        known.listed = true;
        entry.lastAttempt().ifPresent(last -> known.sentTo(last.address().toString()));
        if (!entry.isRunning()) {
            note(known, AuditOutcome.of(entry));
        }
    }

    private void unknownUnlessWritten(TrackedRequest known, Problem detail) {
        if (known.written == null) {
            note(known, AuditOutcome.unknown(detail));
        }
    }

    private void note(TrackedRequest known, AuditOutcome outcome) {
        if (!outcome.equals(known.written)) {
            known.written = outcome;
            unwritten.add(known.intent.ended(clock.instant().toString(), known.node, outcome));
            hasNewOutcomes = true;
        }
    }

    /**
     * Writes the pending outcomes, but only if there is a new one, so that a full disk is reported once per change and
     * not on every call.
     */
    private void writeNewOutcomes() {
        if (hasNewOutcomes) {
            hasNewOutcomes = false;
            writeOutcomes().ifPresent(why -> problems.accept(AppProblem.of("audit.missing.outcome", why)));
        }
    }

    /** Writes the pending outcomes. If that fails, returns the error and keeps the outcomes for the next write. */
    private Optional<Problem> writeOutcomes() {
        Optional<Problem> problem = unwritten.isEmpty() ? Optional.empty() : log.appendAll(List.copyOf(unwritten));
        if (problem.isEmpty()) {
            unwritten.clear();
        }
        return problem;
    }

    /** Logs the outcome "unknown" for every request that has no outcome yet. */
    @Override
    public void close() {
        followed.values().forEach(known -> unknownUnlessWritten(known, AppProblem.of("audit.ended")));
        followed.clear();
        AuditRuns.end(run);
        writeNewOutcomes();
        var _ = writeOutcomes();
        adoptions.close();
    }
}
