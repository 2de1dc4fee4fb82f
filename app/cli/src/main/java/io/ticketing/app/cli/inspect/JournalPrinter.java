package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentNote;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.protocol.KeyText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Words an {@link IncidentList} for the terminal. */
final class JournalPrinter {
    private static final int COLUMNS = 100;
    private static final String INDENT = "  ";
    private static final int MAX_GAPS = 3;

    private final IncidentList list;
    private final List<IncidentNote> strayNotes;
    private final IncidentRowFormatter rows;
    private final IncidentPrinter incidents;
    private final FindingFormatter findings;
    private final ClockMapping now;
    private final long sinceNanos;

    JournalPrinter(IncidentList all, NameLookup lookup, ClockMapping now, long sinceNanos) {
        this.list = all.since(sinceNanos);
        this.strayNotes = all.strayNotesSince(sinceNanos);
        this.rows = new IncidentRowFormatter(lookup, now);
        this.incidents = new IncidentPrinter(lookup, now);
        this.findings = new FindingFormatter(lookup, now);
        this.now = now;
        this.sinceNanos = sinceNanos;
    }

    Stream<String> lines() {
        List<String> lines = new ArrayList<>();
        for (IncidentList.Row row : list.incidents()) {
            lines.addAll(incidents.lines(row));
            lines.add("");
        }
        if (!list.warnings().isEmpty()) {
            lines.add("Warnings outside incidents:");
            list.warnings().forEach(warning -> addWarning(warning, lines));
            lines.add("");
        }
        if (!list.releases().isEmpty()) {
            lines.add("Force releases outside incidents:");
            rows.releaseSentences(list.releases()).forEach(sentence -> addParagraph(sentence, lines));
            lines.add("");
        }
        if (!strayNotes.isEmpty()) {
            lines.add("Notes on incidents that the journal lacks:");
            strayNotes.forEach(note -> addParagraph(rows.note(note) + " " + about(note.about()), lines));
            lines.add("");
        }
        lines.addAll(TerminalText.wrapped(summary(), COLUMNS));
        list.source()
                .judge()
                .ifPresent(judge -> lines.add(Judges.name(judge)
                        + (judge.getDiagnosing()
                                ? " writes the journal."
                                : " is running, but has no diagnosis of the present.")));
        return lines.stream();
    }

    private String about(IncidentNote.About incident) {
        return "It is about " + (incident.subject().isEmpty() ? "the service" : KeyText.escaped(incident.subject()))
                + ", from " + time(incident.sinceNanos()) + ".";
    }

    private void addWarning(Finding warning, List<String> lines) {
        addParagraph(
                (findings.period(warning) + INDENT + findings.title(warning) + ". "
                                + (findings.lead(warning) + " " + findings.cost(warning.cost(), false)).strip() + " "
                                + findings.ending(warning))
                        .strip(),
                lines);
    }

    private static void addParagraph(String text, List<String> lines) {
        String indent = INDENT;
        for (String line : TerminalText.wrapped(text, COLUMNS - 2 * INDENT.length())) {
            lines.add(indent + line);
            indent = INDENT + INDENT;
        }
    }

    /** An empty list may pass for a calm time only as far as somebody has watched. */
    private String summary() {
        String count = list.incidents().isEmpty()
                ? "no incident"
                : Formats.counted(list.incidents().size(), "incident");
        if (list.incidents().isEmpty() && isNeverWatched()) {
            return unwatched().orElseThrow();
        }
        return "The journal has " + count + " since " + time(sinceNanos) + ". "
                + unwatched().orElse("A monitor has watched all that time.");
    }

    private boolean isNeverWatched() {
        return list.watched().lastNanos().stream().noneMatch(nanos -> nanos > sinceNanos)
                && !list.watched().includes(now.nowNanos());
    }

    /** Says when no monitor has watched, unless one always has. */
    Optional<String> unwatched() {
        if (isNeverWatched()) {
            OptionalLong last = list.watched().lastNanos();
            return Optional.of("No monitor has watched "
                    + (last.isPresent() ? "since " + time(last.getAsLong()) : "this server")
                    + ", so the journal cannot tell whether there were incidents. Run ticketing doctor to see"
                    + " why, or ticketing diagnose to see the last hour.");
        }
        List<WatchedTime.Period> gaps = list.watched().gaps(sinceNanos, now.nowNanos());
        String named = gaps.reversed().stream()
                .limit(MAX_GAPS)
                .map(gap -> gap.untilNanos() == now.nowNanos()
                        ? "since " + time(gap.sinceNanos())
                        : "from " + time(gap.sinceNanos()) + " to " + time(gap.untilNanos()))
                .collect(Collectors.joining(", nor "));
        String others =
                gaps.size() > MAX_GAPS ? ", nor in " + Formats.counted(gaps.size() - MAX_GAPS, "earlier period") : "";
        return gaps.isEmpty()
                ? Optional.empty()
                : Optional.of("No monitor has watched " + named + others + ". Incidents of that time are missing.");
    }

    /** A time without a date would seem to be of the same day as the one before it. */
    private String time(long nanos) {
        return Formats.dateTime(Instant.ofEpochMilli(now.wallMillisAt(nanos)));
    }
}
