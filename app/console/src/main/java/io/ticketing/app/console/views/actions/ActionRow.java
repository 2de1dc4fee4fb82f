package io.ticketing.app.console.views.actions;

import io.ticketing.app.console.views.actions.audit.AuditRow;
import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.action.audit.AuditOutcome;
import io.ticketing.app.operations.action.audit.AuditTrail;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * One request, as this window and the audit file know it. At least one of them does. This record is immutable.
 *
 * @param id the request's id in the audit file, which it has even if it was never written there
 * @param wallMillis when it was made, or 0 if the file has no valid time for it
 * @param request the window's own entry, which is more current than the file and has the bytes
 * @param isLost whether this is an acquire whose lock the operator has lost against their will
 */
public record ActionRow(
        String id, long wallMillis, Optional<RequestEntry> request, Optional<AuditRow> audit, boolean isLost) {
    /** The open requests come first, because they are the ones that can be cancelled or released. */
    private static final Comparator<ActionRow> ORDER = Comparator.comparing(ActionRow::isOpen)
            .thenComparingLong(ActionRow::wallMillis)
            .reversed();

    /** Returns one row for each request, with the open ones first and otherwise the newest first. */
    static List<ActionRow> merge(
            List<RequestEntry> requests, List<AuditRow> audit, Function<RequestEntry, String> ids, ClockMapping now) {
        Map<String, RequestEntry> own = new LinkedHashMap<>();
        requests.forEach(entry -> entry.singleRequests().forEach(one -> own.put(ids.apply(one), one)));
        List<ActionRow> rows = new ArrayList<>();
        for (AuditRow row : audit) {
            String id = row.asked().id();
            rows.add(Optional.ofNullable(own.remove(id))
                    .map(entry -> of(id, row.wallMillis().orElse(0), entry, Optional.of(row), now))
                    .orElseGet(() -> of(row)));
        }
        own.forEach(
                (id, entry) -> rows.add(of(id, now.wallMillisAt(entry.startedNanos()), entry, Optional.empty(), now)));
        rows.sort(ORDER);
        return rows;
    }

    private static ActionRow of(
            String id, long wallMillis, RequestEntry entry, Optional<AuditRow> audit, ClockMapping now) {
        return new ActionRow(
                id,
                wallMillis,
                Optional.of(entry),
                audit,
                !entry.origin().isByActor() && entry.lossAt(now.nowNanos()).isPresent());
    }

    /** Returns the row of a request that only the file knows. */
    public static ActionRow of(AuditRow row) {
        return new ActionRow(
                row.asked().id(),
                row.wallMillis().orElse(0),
                Optional.empty(),
                Optional.of(row),
                row.last().isLoss());
    }

    boolean isOpen() {
        return !isLost && request.filter(RequestEntry::isOpen).isPresent();
    }

    /** Returns whether this is an acquire whose grant never arrived. The file stores its outcome as "granted". */
    boolean isUnreceived() {
        return request.map(entry -> entry.status() instanceof RequestStatus.Unreceived)
                .or(() -> audit.map(row -> row.last().isUnreceivedGrant()))
                .orElse(false);
    }

    /** Returns the address to which the request was last sent. The file learns of a change only with the outcome. */
    String node() {
        return request.filter(RequestEntry::isRunning)
                .flatMap(RequestEntry::lastAttempt)
                .map(last -> last.address().toString())
                .orElseGet(() -> written(AuditLine::node));
    }

    /** Returns a field that only the audit file has, or an empty string if the request is not in the file. */
    String written(Function<AuditLine, String> field) {
        return audit.map(AuditRow::last).map(field).orElse("");
    }

    String action() {
        return request.map(AuditTrail::actionOf).orElseGet(() -> written(AuditLine::action));
    }

    String key() {
        return request.map(entry -> entry.key().text()).orElseGet(() -> written(AuditLine::key));
    }

    /** Returns the key, or empty if the file has an invalid one. */
    Optional<Key> validKey() {
        return Optional.of(key()).filter(text -> Key.problemOf(text).isEmpty()).map(Key::of);
    }

    Stream<String> otherKeys() {
        return audit.stream().flatMap(row -> row.asked().otherKeys().stream());
    }

    String reason() {
        return request.map(RequestEntry::reason).orElseGet(() -> written(AuditLine::reason));
    }

    /** Returns the token that an acquire got or that a release carried, or an empty string if there is none. */
    String token() {
        return request.map(entry -> entry.listedToken() == 0 ? "" : Formats.unsigned(entry.listedToken()))
                .or(() -> audit.map(row -> row.asked().tokenSeen().isEmpty()
                        ? row.last().tokenAfter()
                        : row.asked().tokenSeen()))
                .orElse("");
    }

    /** Returns the outcome in the words that the audit file stores. */
    String outcome() {
        return request.map(entry -> AuditOutcome.of(entry.status()).label())
                .or(() -> audit.map(AuditRow::outcome))
                .orElse("");
    }
}
