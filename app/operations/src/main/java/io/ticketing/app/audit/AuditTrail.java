package io.ticketing.app.audit;

import io.ticketing.app.state.RequestEntry;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.state.Target;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes down each request before it is sent, and what becomes of it, as often as more of that is known. On one thread.
 */
public final class AuditTrail implements AutoCloseable {
    private final AuditLog log;
    private final InstantSource clock;
    private final String operator;
    private final String run;
    private final Consumer<Problem> problems;
    private final Map<Long, Followed> followed = new HashMap<>();
    /** Outcomes that found no room; few, since no request is followed whose beginning found none. */
    private final Queue<AuditLine> unwritten = new ArrayDeque<>();

    /** A request that is not forgotten yet. */
    private static final class Followed {
        private final AuditLine intent;
        private boolean listed;
        private @Nullable AuditOutcome written;

        Followed(AuditLine intent) {
            this.intent = intent;
        }
    }

    /**
     * A trail that is written here.
     *
     * @param operator the user of this machine
     * @param run names this start of the console among all others
     * @param problems told when an outcome could not be written
     */
    public AuditTrail(AuditLog log, InstantSource clock, String operator, String run, Consumer<Problem> problems) {
        this.log = log;
        this.clock = clock;
        this.operator = operator;
        this.run = run;
        this.problems = problems;
    }

    /** The trail of this process, in this file. */
    public static AuditTrail ofThisProcess(AuditLog log, Consumer<Problem> problems) {
        String run = Long.toString(System.currentTimeMillis(), 36) + "-"
                + ProcessHandle.current().pid();
        return new AuditTrail(log, InstantSource.system(), System.getProperty("user.name", ""), run, problems);
    }

    /**
     * Writes down what is about to be sent.
     *
     * @param node where it goes
     * @param keys all that it is about
     * @return empty when it stands on the disk; otherwise why it must not be sent
     */
    public Optional<Problem> begin(Target target, String node, RequestEntry entry, KeySet keys) {
        var _ = writeOutcomes();
        AuditLine line = intent(target, node, entry, keys);
        Optional<Problem> problem = log.append(line);
        if (problem.isEmpty()) {
            followed.put(entry.id(), new Followed(line));
        }
        return problem;
    }

    private AuditLine intent(Target target, String node, RequestEntry entry, KeySet keys) {
        return new AuditLine(
                run + "-" + entry.id(),
                AuditLine.Stage.INTENT,
                clock.instant().toString(),
                operator,
                target.name(),
                node,
                entry.kind().name().toLowerCase(Locale.ROOT).replace('_', ' '),
                entry.key().text(),
                keys.keys().stream()
                        .filter(other -> !other.equals(entry.key()))
                        .map(Key::text)
                        .toList(),
                entry.isAcquire() ? "" : Long.toUnsignedString(entry.fencingToken()),
                "",
                entry.reason(),
                "",
                "");
    }

    /** Writes down what is newly known of a request that began here and does not run any more. */
    public void ended(long id, RequestStatus status) {
        Followed known = followed.get(id);
        if (known != null) {
            write(known, AuditOutcome.of(status));
        }
    }

    /** Writes down what is newly known of the requests. */
    public void follow(List<RequestEntry> requests) {
        Map<Long, RequestEntry> listed = new HashMap<>();
        requests.forEach(entry -> listed.put(entry.id(), entry));
        followed.forEach((id, known) -> follow(known, listed.get(id)));
        followed.entrySet().removeIf(each -> each.getValue().listed && !listed.containsKey(each.getKey()));
    }

    private void follow(Followed known, @Nullable RequestEntry entry) {
        if (entry == null) {
            if (known.listed) {
                unknownUnlessWritten(known, AppProblem.of("audit.unfollowed"));
            }
            return;
        }
        known.listed = true;
        if (!entry.isRunning()) {
            write(known, AuditOutcome.of(entry.status()));
        }
    }

    private void unknownUnlessWritten(Followed known, Problem detail) {
        if (known.written == null) {
            write(known, AuditOutcome.unknown(detail));
        }
    }

    private void write(Followed known, AuditOutcome outcome) {
        if (!outcome.equals(known.written)) {
            known.written = outcome;
            unwritten.add(known.intent.ended(clock.instant().toString(), outcome));
            writeOutcomes().ifPresent(problems);
        }
    }

    /** Empty, or why some are left for the next time that anything is written. */
    private Optional<Problem> writeOutcomes() {
        while (!unwritten.isEmpty()) {
            Optional<Problem> problem = log.append(unwritten.element());
            if (problem.isPresent()) {
                return problem;
            }
            unwritten.remove();
        }
        return Optional.empty();
    }

    /** Nothing is heard any more: what has no outcome by now is unknown. */
    @Override
    public void close() {
        followed.values().forEach(known -> unknownUnlessWritten(known, AppProblem.of("audit.ended")));
        followed.clear();
        var _ = writeOutcomes();
    }
}
