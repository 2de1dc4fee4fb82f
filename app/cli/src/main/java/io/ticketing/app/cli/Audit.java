package io.ticketing.app.cli;

import io.ticketing.app.audit.AuditFile;
import io.ticketing.app.audit.AuditLog;
import io.ticketing.app.audit.AuditTrail;
import io.ticketing.app.intent.RequestStatuses;
import io.ticketing.app.settings.SettingsFile;
import io.ticketing.app.state.RequestEntry;
import io.ticketing.app.state.RequestEntry.Kind;
import io.ticketing.app.state.RequestStatus;
import io.ticketing.app.state.Target;
import io.ticketing.app.words.AppProblem;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.util.Optional;

/** Has what this command asks for stand in the audit file, as what the console asks for does. */
final class Audit {
    private final AuditTrail trail;
    private final Target target;
    private final Printer errors;
    private long lastId;

    Audit(ServerOption server, Printer errors) {
        this.errors = errors;
        this.target = server.target();
        AuditLog file = SettingsFile.standard()
                .<AuditLog>map(settings -> new AuditFile(settings.auditPath()))
                .orElse(_ -> Optional.of(AppProblem.of("audit.homeless")));
        this.trail = AuditTrail.ofThisProcess(file, problem -> warn(problem.toString()));
    }

    private void warn(String problem) {
        errors.line("ticketing: " + problem);
    }

    /** An acquire is about to be sent; a script that needs the lock is not held up by a full disk, but told. */
    void acquires(Key key, int waitSeconds, int leaseSeconds, long owner) {
        begin(RequestEntry.acquire(++lastId, key, waitSeconds, leaseSeconds, owner, 0), KeySet.of(key))
                .ifPresent(this::warn);
    }

    /** Sends a release, likewise, and notes its outcome. */
    ReleaseOutcome release(TicketingClient client, Key key, long fencingToken) {
        begin(RequestEntry.release(++lastId, Kind.RELEASE, key, fencingToken, "", 0), KeySet.of(key))
                .ifPresent(this::warn);
        return send(client, KeySet.of(key), fencingToken);
    }

    /** Sends the release that was noted last, and notes its outcome. */
    ReleaseOutcome send(TicketingClient client, KeySet keys, long fencingToken) {
        ReleaseOutcome outcome =
                client.release(new ReleaseRequest(keys, fencingToken)).join();
        ended(RequestStatuses.release(outcome));
        return outcome;
    }

    /** A force release is about to be sent; empty, or why it must not be. */
    Optional<String> forces(Key key, KeySet keys, long fencingToken, String reason) {
        return begin(RequestEntry.release(++lastId, Kind.FORCE_RELEASE, key, fencingToken, reason, 0), keys);
    }

    private Optional<String> begin(RequestEntry entry, KeySet keys) {
        return trail.begin(target, target.clientText(), entry, keys).map(Problem::toString);
    }

    /** What became of the last request, as far as it is known by now. */
    void ended(RequestStatus status) {
        trail.ended(lastId, status);
    }
}
