package io.ticketing.app.console.views.actions;

import io.ticketing.app.console.views.actions.audit.AuditRow;
import io.ticketing.app.operations.action.audit.AuditLine;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.Columns;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.protocol.KeyText;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns of the table of actions. */
public final class ActionColumns extends Columns<ActionRow> {
    private final NameLookup names;

    ActionColumns(NameLookup names) {
        this.names = names;
        shown("time", 150, (row, _) -> time(row))
                .sorted(Comparator.comparingLong(ActionRow::wallMillis))
                .essential();
        shown("action", 100, (row, _) -> texts().ofStored("stored.", row.action()))
                .essential();
        shown("key", 200, (row, _) -> row.validKey().map(names::key).orElseGet(() -> KeyText.escaped(row.key())))
                .styled("key-cell")
                .essential()
                .cutInMiddle();
        shown("outcome", 110, (row, _) -> outcome(row)).essential();
        shown("holder", 150, (row, _) -> holder(row)).cutInMiddle();
        shown("reason", 160, (row, _) -> row.reason()).cutAtEnd();
        shown("server", 110, (row, _) -> row.written(AuditLine::profile)).cutAtEnd();
        shown("token", 70, (row, _) -> row.token())
                .sorted(Comparator.comparingInt((ActionRow row) -> row.token().length())
                        .thenComparing(ActionRow::token))
                .styled("mono", "figure")
                .optional();
        shown("operator", 90, (row, _) -> row.written(AuditLine::operator))
                .optional()
                .cutAtEnd();
    }

    /** Returns the columns with those for which the table has no room, for a row's details and an incident's page. */
    public static ActionColumns complete(NameLookup names) {
        ActionColumns all = new ActionColumns(names);
        all.shown("node", 130, (row, _) -> row.node());
        all.shown("keys", 200, (row, _) -> row.otherKeys().map(KeyText::escaped).collect(Collectors.joining(", ")));
        all.shown("after", 70, (row, _) -> sequel(row, last -> last.tokenSeen().isEmpty() ? "" : last.tokenAfter()));
        all.shown("detail", 220, (row, _) -> sequel(row, last -> Texts.localized(last.detailAsProblem())));
        return all;
    }

    /** The status of the window's own request already says what came next. */
    private static String sequel(ActionRow row, Function<AuditLine, String> field) {
        return row.audit()
                .filter(_ -> row.request().isEmpty())
                .map(AuditRow::last)
                .map(field)
                .orElse("");
    }

    private static String time(ActionRow row) {
        return row.wallMillis() == 0
                ? row.audit().map(written -> written.asked().time()).orElse("")
                : Formats.dateTime(Instant.ofEpochMilli(row.wallMillis()));
    }

    private String outcome(ActionRow row) {
        if (row.isUnreceived()) {
            return texts().text("outcome.unreceived");
        }
        return row.request()
                .filter(_ -> row.isOpen())
                .map(open -> texts().text(open.isHeld() ? "outcome.held" : "outcome.running"))
                .orElseGet(
                        () -> row.isLost() ? texts().text("outcome.lost") : texts().ofStored("stored.", row.outcome()));
    }

    /** Names the client whose lock a force release took, and the console itself for a lock that it was granted. */
    private String holder(ActionRow row) {
        String address = row.written(AuditLine::holder);
        if (!address.isEmpty()) {
            return names.client(address);
        }
        return row.request()
                .filter(own -> own.status() instanceof RequestStatus.Granted
                        || (own.kind() == RequestEntry.Kind.RELEASE && own.status() instanceof RequestStatus.Released))
                .map(own -> own.origin().isByActor() ? own.origin().actor() : names.ownClient(""))
                .orElse("");
    }

    /** Returns a test for the rows that contain every word of the filter, in any case and in any column. */
    Predicate<ActionRow> matching(String filter) {
        if (filter.isBlank()) {
            return _ -> true;
        }
        List<String> words = List.of(filter.strip().toLowerCase(Locale.ROOT).split("\\s+"));
        List<Column<ActionRow>> columns = onScreen();
        return row -> {
            String text = Stream.concat(columns.stream().map(column -> column.text(row, 0)), row.otherKeys())
                    .collect(Collectors.joining(" "))
                    .toLowerCase(Locale.ROOT);
            return words.stream().allMatch(text::contains);
        };
    }
}
