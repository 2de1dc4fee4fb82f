package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.FindingJson;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.protocol.KeyText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints each change of a finding on one line, as text or as JSON. */
record FindingLog(Printer out) implements MonitorLog {
    @Override
    public void print(FindingChange change, NameLookup names, ClockMapping now) {
        Instant time = Instant.ofEpochMilli(now.nowWallMillis());
        if (out.isJson()) {
            out.document(json(change, time, new FindingJson(names, now)));
        } else {
            out.line(text(change, time.truncatedTo(ChronoUnit.SECONDS), new FindingFormatter(names, now)));
        }
    }

    private static Map<String, Object> json(FindingChange change, Instant time, FindingJson fields) {
        ReportedFinding reported = change.reported();
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("time", time.toString());
        object.put("change", change.kind().id());
        object.putAll(fields.of(change.told().orElse(reported.finding())));
        object.put("severity", reported.finding().severity().id());
        object.put("subject", reported.subject());
        object.put("team", reported.team());
        object.put("link", reported.link());
        return object;
    }

    private static String text(FindingChange change, Instant time, FindingFormatter formatter) {
        ReportedFinding reported = change.reported();
        String sentence = change.told()
                .map(told -> told.isActive() ? formatter.lead(told) : formatter.ending(told))
                .orElse("");
        return Stream.of(
                        time.toString(),
                        reported.finding().severity().id().toUpperCase(Locale.ROOT),
                        change.kind().id(),
                        reported.finding().kind().id(),
                        KeyText.escaped(reported.subject()),
                        reported.team().isEmpty() ? "" : "(" + KeyText.escaped(reported.team()) + ")",
                        sentence.isEmpty() ? "" : "- " + sentence,
                        reported.link())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" "));
    }
}
