package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.terminal.TerminalText;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.analysis.incidents.IncidentRowFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Words the record of an incident for the terminal, alike for {@code journal}, {@code diagnose} and {@code /findings}. */
final class IncidentPrinter {
    private static final int COLUMNS = 100;
    private static final String INDENT = "  ";
    private static final int LABEL_WIDTH = "Cause 12: ".length();

    private final IncidentRowFormatter rows;

    IncidentPrinter(NameLookup lookup, ClockMapping now) {
        this.rows = new IncidentRowFormatter(lookup, now);
    }

    private String heading(IncidentRecord incident) {
        return String.join(
                INDENT,
                rows.state(incident).toUpperCase(Locale.ROOT),
                rows.began(incident),
                rows.duration(incident),
                rows.subject(incident));
    }

    List<String> lines(IncidentList.Row row) {
        IncidentRecord incident = row.incident();
        List<String> lines = new ArrayList<>(List.of(heading(incident)));
        add("Team", rows.team(incident), lines);
        add("Harm", rows.harm(incident), lines);
        add("Cost", rows.total(incident), lines);
        List<IncidentRowFormatter.Cause> causes = rows.causes(row);
        if (causes.size() < 2 || !incident.otherCulprits().isEmpty()) {
            String culpritTeam = rows.culpritTeam(incident);
            add("Culprit", rows.culprit(incident) + (culpritTeam.isEmpty() ? "" : ", team " + culpritTeam), lines);
        }
        for (int index = 0; index < causes.size(); index++) {
            IncidentRowFormatter.Cause cause = causes.get(index);
            add(
                    causes.size() == 1 ? "Cause" : "Cause " + (index + 1),
                    (cause.title() + ", " + cause.period() + ". " + cause.lead().plain() + " " + cause.cost()).strip(),
                    lines);
            cause.outcome().forEach(sentence -> add("Outcome", sentence, lines));
        }
        rows.besideCauses(row).forEach(sentence -> add("Also", sentence, lines));
        add("Outcome", incident.state() == IncidentRecord.State.UNKNOWN ? rows.outcome(row) : "", lines);
        add("Alert", rows.closing(incident), lines);
        row.notes().forEach(note -> add("Note", rows.note(note), lines));
        return lines;
    }

    private static void add(String name, String text, List<String> lines) {
        if (!text.isEmpty()) {
            String label = INDENT + TerminalText.padded(name + ":", LABEL_WIDTH);
            for (String line : TerminalText.wrapped(text, COLUMNS - label.length())) {
                lines.add(label + line);
                label = " ".repeat(label.length());
            }
        }
    }
}
