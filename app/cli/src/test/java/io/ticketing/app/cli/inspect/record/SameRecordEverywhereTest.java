package io.ticketing.app.cli.inspect.record;

import static io.ticketing.app.operations.analysis.findings.generator.Monitored.CLOCK;
import static io.ticketing.app.operations.analysis.findings.generator.VirtualTime.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.FindingPrinter;
import io.ticketing.app.cli.inspect.JournalWords;
import io.ticketing.app.cli.inspect.monitor.MonitorWords;
import io.ticketing.app.cli.inspect.record.Referee.Source;
import io.ticketing.app.console.views.cluster.drills.InjectedFaults;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.console.views.findings.KeyDetailsWords;
import io.ticketing.app.console.views.overview.OverviewSnapshot;
import io.ticketing.app.console.views.overview.OverviewWords;
import io.ticketing.app.console.views.overview.answers.Mutes;
import io.ticketing.app.console.views.overview.incident.IncidentStory;
import io.ticketing.app.operations.analysis.Analysis;
import io.ticketing.app.operations.analysis.AnalysisRequest;
import io.ticketing.app.operations.analysis.findings.generator.Monitored;
import io.ticketing.app.operations.analysis.findings.generator.Scene;
import io.ticketing.app.operations.analysis.journal.JournalWriter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.settings.names.Expectation;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.Key;
import io.ticketing.testing.Seeds;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads every surface that tells of an incident, during and after generated {@link Troubles}, and compares its words with
 * the clients' own log.
 */
class SameRecordEverywhereTest {
    /** A monitor writes the record of a trouble that goes on every five seconds, and an alert's text once a minute. */
    private static final long RECORD_AGE_NANOS = 8 * SECOND;

    private static final long ALERT_AGE_NANOS = 63 * SECOND;

    /** Every fault of a run has paged after this time. */
    private static final long PAGED_NANOS = 140 * SECOND;

    private static final int CLOSED_SECONDS = 560;
    private static final int HISTORY_SECONDS = 3_600;
    private static final String MONITOR = "monitor";
    private static final String ALONE = "reader without a monitor";
    private static final Pattern HEADLINE =
            Pattern.compile("([\\d,]+) requests? for (\\S+) ha(?:s|ve) failed since (" + Moment.PATTERN + ")");

    private final Map<String, Analysis> readers = new LinkedHashMap<>();
    private final Set<String> read = new HashSet<>();
    private Troubles troubles;
    private Scene scene;
    private Monitored server;
    private Referee referee;
    private MonitorWords monitor;
    private long stoppedNanos = Fault.NEVER;
    private long restartedNanos = Fault.NEVER;

    static LongStream seeds() {
        return Seeds.first(3);
    }

    @ParameterizedTest(name = "-Dticketing.seed={0}")
    @MethodSource("seeds")
    void everySurfaceTellsWhatTheClientsHaveExperienced(long seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        begin(seed, random);
        int first = (int) troubles.firstSeconds;
        int mended = (int) troubles.mendedSeconds;
        int arrival = random.nextInt(first + 30, mended + 60);
        int stop = random.nextBoolean() ? random.nextInt(first + 60, mended + 20) : Integer.MIN_VALUE;
        int restart = stop + random.nextInt(2, 30);

        // The observer samples at whole seconds, when an answer may still be on its way to its client's log.
        scene.run(0.01);
        for (int second = 1; second <= mended + CLOSED_SECONDS; second++) {
            scene.run(1);
            if (second == arrival) {
                readers.put("late reader", server.arrive(request(), HISTORY_SECONDS, true));
            }
            if (second == stop) {
                server.leave(monitor.analysis());
                stoppedNanos = scene.nowNanos();
            } else if (second == restart) {
                startMonitor(server.arrive(request(), HISTORY_SECONDS, true));
                restartedNanos = scene.nowNanos();
            }
            if (isMonitorRunning()) {
                monitor.report(now()).forEach(this::readLine);
            }
            if (second > first && second % (second < mended + 40 ? 6 : 60) == 0) {
                readEverySurface(second % 60 == 0);
            }
        }

        assertThat(referee.mistakes())
                .as(
                        "-Dticketing.seed=%d: %s, no monitor from %s to %s",
                        seed, troubles, Troubles.time(stoppedNanos), Troubles.time(restartedNanos))
                .isEmpty();
        assertThat(read)
                .contains("card", "headline", "list", "key's details", "diagnose", "diagnose --json", "journal")
                .contains("journal --json", "/findings", "alert", "line", "line's text", "saved page", "key's cause");
    }

    private void begin(long seed, Random random) {
        troubles = new Troubles(seed, random);
        scene = troubles.scene;
        referee = new Referee(troubles);
        server = scene.monitorWithOwnAnalyses();
        startMonitor(Analysis.withoutTimelines(request(), CLOCK::wallMillisAt));
        server.follow(monitor.analysis(), true);
        for (String name : List.of("reader", ALONE)) {
            readers.put(name, Analysis.withoutTimelines(request(), CLOCK::wallMillisAt));
            server.follow(readers.get(name), !name.equals(ALONE));
        }
    }

    private static AnalysisRequest request() {
        AnalysisRequest request = new AnalysisRequest();
        request.query(query -> query.withDeclared(new DeclaredKeys(
                List.of(), Map.of(), Map.of(new KeyPattern(Troubles.LEADER), Expectation.of(KeyUse.LEADER)))));
        return request;
    }

    private void startMonitor(Analysis analysis) {
        monitor = new MonitorWords(analysis, new JournalWriter(server::write));
    }

    private boolean isMonitorRunning() {
        return stoppedNanos == Fault.NEVER || restartedNanos != Fault.NEVER;
    }

    private ClockMapping now() {
        return new ClockMapping(scene.nowNanos(), CLOCK.wallMillisAt(scene.nowNanos()));
    }

    /** A surface may be older by the time in which there was no leader, or no monitor to write it. */
    private Source source(String reader, String surface, long ageNanos) {
        long nanos = scene.nowNanos() - ageNanos;
        for (int pass = 0; pass < 2; pass++) {
            if (!reader.equals(ALONE) && nanos + ageNanos >= stoppedNanos && nanos <= restartedNanos) {
                nanos = Math.min(nanos, stoppedNanos - ageNanos);
            }
            if (troubles.hasFailover(nanos, nanos + ageNanos)) {
                nanos = Math.min(nanos, troubles.leaderlessNanos() - ageNanos);
            }
        }
        return new Source(reader, surface, nanos, stoppedNanos <= scene.nowNanos() && nanos <= restartedNanos);
    }

    private List<Statement> check(Source source, Stream<Statement> statements) {
        List<Statement> all = statements.toList();
        for (Statement said : all) {
            read.add(source.surface());
            referee.check(source, said);
        }
        return all;
    }

    private List<Statement> check(String reader, String surface, Stream<Statement> statements) {
        return check(source(reader, surface, RECORD_AGE_NANOS), statements);
    }

    private void readEverySurface(boolean savesPage) {
        List<Statement> journal = check(MONITOR, "journal", Statement.ofTerminal(journal(false)));
        expectEachOnce(MONITOR, "journal", journal);
        Stream<JsonNode> entries = documents(journal(true))
                .filter(entry -> entry.get("type").asString().equals("incident"));
        expectSame(MONITOR, journal, check(MONITOR, "journal --json", incidents(entries)));
        if (isMonitorRunning()) {
            check(MONITOR, "/findings", Statement.ofTerminal(monitor.findings()));
            check(
                    source(MONITOR, "alert", ALERT_AGE_NANOS),
                    monitor.alerts().entrySet().stream()
                            .filter(alert -> !alert.getKey().isEmpty())
                            .map(alert -> ofAlert(alert.getKey(), alert.getValue())));
        }
        readers.forEach((name, analysis) -> readConsole(name, analysis, savesPage));
    }

    private static Statement ofAlert(String subject, String summary) {
        return Statement.ofTotal(subject, summary.startsWith("No harm") ? "mended" : "open", summary, Optional.empty());
    }

    private void readLine(String json) {
        JsonNode line = JsonMapper.shared().readTree(json);
        String subject = line.get("subject").asString();
        if (!subject.isEmpty()) {
            readLink(subject, line);
            expectSame(
                    MONITOR,
                    check(MONITOR, "line", Stream.of(Statement.ofJson(line))),
                    check(
                            MONITOR,
                            "line's text",
                            Stream.of(ofAlert(subject, line.get("summary").asString()))));
        }
    }

    private void readLink(String subject, JsonNode line) {
        String link = line.get("link").asString();
        troubles.faults.getOrDefault(subject, List.of()).stream()
                .filter(fault -> line.get("culprits").toString().contains('"' + fault.host + '"'))
                .forEach(fault -> referee.expect(
                        fault.keys.stream().anyMatch(key -> link.contains("key=" + key + "&")),
                        source(MONITOR, "line", 0),
                        "link has another key than the culprit's",
                        line));
    }

    private void readConsole(String name, Analysis analysis, boolean savesPage) {
        analysis.refresh(scene.nowNanos());
        OverviewSnapshot snapshot = new OverviewSnapshot(
                server.state().withJournal(analysis.journal()),
                analysis.insight(),
                analysis.alarms(),
                analysis.insight().diagnosisWith(analysis.alarms()),
                Mutes.NONE,
                Optional.empty(),
                InjectedFaults.NONE,
                now(),
                NameTable.EMPTY);
        List<Statement> cards = check(name, "card", ofEntries(OverviewWords.cards(snapshot)));
        List<Statement> shown = Stream.concat(
                        cards.stream(), check(name, "list", ofEntries(OverviewWords.pastRows(snapshot))).stream())
                .toList();
        expectEachOnce(name, "Overview", shown);
        readHeadline(name, OverviewWords.headline(snapshot), cards);
        expectSame(name, shown, check(name, "key's details", keyDetails(name, analysis, cards)));
        List<Statement> diagnosed = check(name, "diagnose", Statement.ofTerminal(diagnose(snapshot, false)));
        expectEachOnce(name, "diagnose", diagnosed);
        expectSame(name, shown, diagnosed);
        Stream<JsonNode> ofFindings = documents(diagnose(snapshot, true))
                .filter(finding -> finding.has("incident"))
                .map(finding -> finding.get("incident"));
        expectSame(name, shown, check(name, "diagnose --json", incidents(ofFindings)));
        if (savesPage) {
            readSavedPage(name, snapshot, shown);
        }
    }

    private void readHeadline(String reader, String headline, List<Statement> cards) {
        Source source = source(reader, "headline", RECORD_AGE_NANOS);
        HEADLINE.matcher(headline).results().forEach(said -> {
            read.add(source.surface());
            referee.expect(
                    cards.stream()
                            .anyMatch(card -> card.subject().equals(said.group(2))
                                    && card.state().equals("open")
                                    && card.failed() == Statement.number(said.group(1))
                                    && card.since().text().equals(said.group(3))),
                    source,
                    "headline differs from the card",
                    List.of(headline, cards));
        });
    }

    private Stream<Statement> keyDetails(String reader, Analysis analysis, List<Statement> cards) {
        AnalysisRequest request = request();
        CurrentFindings findings = new CurrentFindings(
                request.insightsFrom(analysis::insight),
                request.alarmsFrom(analysis::alarms),
                NameTable.EMPTY,
                this::now);
        cards.stream()
                .filter(card -> card.state().equals("mended"))
                .forEach(card -> readCausesOfKeys(reader, card.subject(), findings));
        return cards.stream().map(card -> {
            Key key = Key.of(Troubles.keysOf(card.subject()).getFirst());
            String total = KeyDetailsWords.total(findings, key).orElse("");
            return Statement.ofTotal(card.subject(), "", total, Optional.empty());
        });
    }

    /** The details of a key name whoever held that key last, and not the costliest culprit of the incident. */
    private void readCausesOfKeys(String reader, String subject, CurrentFindings findings) {
        Source source = source(reader, "key's cause", RECORD_AGE_NANOS);
        Map<String, String> culprits = new LinkedHashMap<>();
        List<Fault> faults = troubles.faults.getOrDefault(subject, List.of());
        if (faults.stream().allMatch(fault -> fault.untilNanos < source.currentNanos())) {
            faults.forEach(fault -> fault.keys.forEach(key -> culprits.put(key, fault.host)));
        }
        culprits.forEach((key, host) -> {
            String said = KeyDetailsWords.cause(findings, Key.of(key)).orElse("");
            read.add(source.surface());
            referee.expect(said.startsWith(host + " "), source, "wrong culprit of " + key, said);
        });
    }

    private void readSavedPage(String reader, OverviewSnapshot snapshot, List<Statement> shown) {
        Stream<Statement> pages = snapshot.list().incidents().stream()
                .filter(row -> !row.incident().subject().isEmpty())
                .map(row -> Statement.ofTotal(
                        row.incident().subject(),
                        "",
                        IncidentStory.htmlOf(row, NameTable.EMPTY, now()).replaceAll("(<[^>]*>|\\s)+", " "),
                        Optional.empty()));
        expectSame(reader, shown, check(reader, "saved page", pages));
    }

    private void expectEachOnce(String reader, String surface, List<Statement> all) {
        Source source = source(reader, surface, RECORD_AGE_NANOS);
        troubles.faults.forEach((subject, faults) -> {
            long count =
                    all.stream().filter(said -> said.subject().equals(subject)).count();
            boolean isDue = faults.getFirst().sinceNanos < source.currentNanos() - PAGED_NANOS;
            referee.expect(count <= 1, source, "incident is told twice", all);
            referee.expect(count > 0 || !isDue, source, "incident is missing", subject);
        });
    }

    /** The surfaces of one program show one record, so not even their moments may differ. */
    private void expectSame(String reader, List<Statement> some, List<Statement> others) {
        for (Statement other : others) {
            referee.expect(
                    some.stream()
                            .anyMatch(one -> one.subject().equals(other.subject()) && one.failed() == other.failed()),
                    source(reader, "surfaces", 0),
                    "counts differ",
                    List.of(some, other));
        }
    }

    private static Stream<Statement> ofEntries(List<OverviewWords.Entry> entries) {
        return entries.stream()
                .filter(entry -> !entry.subject().equals("the service"))
                .map(Statement::of);
    }

    private static Stream<Statement> incidents(Stream<JsonNode> documents) {
        return documents.map(Statement::ofJson).filter(said -> !said.subject().isEmpty());
    }

    private String journal(boolean isJson) {
        return printed(isJson, out -> JournalWords.print(server.journal(), now(), out));
    }

    private static String diagnose(OverviewSnapshot seen, boolean isJson) {
        return printed(
                isJson,
                out -> new FindingPrinter(out, seen.diagnosis(), seen.now(), NameTable.EMPTY, Optional.empty())
                        .printMoment(_ -> List.of(), seen.list()));
    }

    private static String printed(boolean isJson, Consumer<Printer> command) {
        StringWriter text = new StringWriter();
        command.accept(new Printer(new PrintWriter(text), isJson));
        return text.toString();
    }

    private static Stream<JsonNode> documents(String lines) {
        return lines.lines().map(JsonMapper.shared()::readTree);
    }
}
