package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.ObservedJournal;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentLister;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.time.TimeText;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.JournalRules;
import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code ticketing journal}. */
@CommandLine.Command(
        name = "journal",
        description = {
            "List past incidents with their notes, and who released what by force and why.",
            "The server keeps its journal for 30 days. It has incidents only for the time in which a monitor watched."
        },
        footer = {"  ticketing journal", "  ticketing journal --since 7d", "  ticketing journal --since 30d --json"})
public final class JournalCommand extends BaseCommand {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @Mixin
    private ServerOption server = new ServerOption();

    @Mixin
    private NamesOption names = new NamesOption();

    @Option(
            names = "--since",
            paramLabel = "WHEN",
            description = "How far to look back: a duration such as 7d, or a time such as 22:00 or 2026-03-02"
                    + " (default: 24h).")
    private String since = "24h";

    @Option(
            names = "--json",
            description = "Print one JSON object for each incident, warning, other release and other note.")
    private boolean json;

    @Override
    protected ExitCode run() throws InterruptedException {
        EnglishLocale.makeDefault();
        // A mistyped time must not wait for the server.
        var _ = sinceMillis(System.currentTimeMillis());
        ReadersNames lookup = names.orSavedOf(server.target());
        Target target = server.observedTarget();
        try (ObservedJournal observed = new ObservedJournal(target, ObservedTable.overTcp(target))) {
            observed.await(TIMEOUT);
            if (!observed.isRead()) {
                return fail(ExitCode.NO_CONNECTION, observed.problem());
            }
            if (!observed.unread().isEmpty()) {
                warn("The journal of " + String.join(" and ", observed.unread())
                        + " could not be read, so the list may be incomplete.");
            }
            print(observed, lookup.follow(observed.journal()));
            return ExitCode.OK;
        }
    }

    /** Times are by the server's clock, so that every reader gets the same ones. */
    private void print(ObservedJournal observed, NameLookup lookup) {
        Journal journal = observed.journal();
        long nowNanos = System.nanoTime();
        ClockMapping clock = journal.clock();
        ClockMapping now = new ClockMapping(nowNanos, clock.wallMillisAt(nowNanos));
        long sinceMillis = sinceMillis(now.nowWallMillis());
        if (sinceMillis > now.nowWallMillis()) {
            throw usageError("--since " + KeyText.escaped(since) + " is in the future, by the server's clock.");
        }
        warnOfMisdated(observed, sinceMillis, now);
        long sinceNanos = clock.nanosAt(sinceMillis);
        IncidentList all = IncidentLister.of(journal, nowNanos);
        JournalPrinter printer = new JournalPrinter(all, lookup, now, sinceNanos);
        if (json) {
            JournalJson objects = new JournalJson(lookup, clock, now);
            Stream.concat(objects.of(all.since(sinceNanos)), objects.ofStray(all.strayNotesSince(sinceNanos)))
                    .forEach(new Printer(out(), true)::document);
            printer.unwatched().ifPresent(this::warn);
        } else {
            textOut().lines(printer.lines());
        }
    }

    /** Nobody would look for an entry before the 30 days that the journal keeps. */
    private void warnOfMisdated(ObservedJournal observed, long sinceMillis, ClockMapping now) {
        long earliestMillis = Math.min(sinceMillis, now.nowWallMillis() - JournalRules.AGE.toMillis());
        observed.writtenWithin(Duration.ofMillis(now.nowWallMillis() - sinceMillis))
                .filter(entry -> entry.hasIncident()
                        || entry.hasWarning()
                        || entry.getRelease().getConfirmed())
                .mapToLong(entry -> now.wallMillisAt(now.nanosAt(entry.getWrittenMillis())))
                .filter(millis -> millis < earliestMillis)
                .min()
                .ifPresent(millis ->
                        warn("Some of the server's latest entries have much earlier dates, because a clock was wrong or"
                                + " the server was stopped. To list them, use --since "
                                + LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneId.systemDefault())
                                        .minusDays(1) + "."));
    }

    private long sinceMillis(long nowMillis) {
        return DurationText.read(since)
                .map(ago -> nowMillis - ago.toMillis())
                .orElseGet(() -> new TimeText(ZoneId.systemDefault(), nowMillis)
                        .read(since)
                        .orElseThrow(() -> usageError("--since " + KeyText.escaped(since)
                                + " is neither a duration nor a time. Use a form such as 90min, 7d, 22:00 or"
                                + " 2026-03-02 12:03.")));
    }
}
