package io.ticketing.app.drills.byhand;

import io.ticketing.app.drills.faults.Injection;
import io.ticketing.app.drills.plans.PlanWriter;
import io.ticketing.app.drills.reports.DrillReportFormatter;
import io.ticketing.app.drills.reports.ReportHtml;
import io.ticketing.app.drills.reports.ReportPage;
import io.ticketing.app.drills.results.DrillVerdict;
import io.ticketing.app.drills.run.LocalLab;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.drawing.Html;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.shell.Shell;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes a test as one self-contained HTML page, in the current language. It ends with the drill's report of the test clients. */
public final class TestPage {
    private static final String STYLE = """
            .list { border-collapse: collapse; width: 100% } .list th { color: var(--MUTED) }
            .list td, .list th { padding: .15rem 1rem .15rem 0; border-bottom: 1px solid var(--TRACK) }
            .list td { overflow-wrap: anywhere } .list td:first-child, .log td:nth-child(2) { white-space: nowrap }
            .log td:nth-child(3), .requests td:nth-child(2) { min-width: 12rem } .FAULT { color: var(--ALARM); font-weight: 600 } .CLUSTER { font-weight: 600 }
            """;

    private final Texts texts = Texts.forPackageOf(TestPage.class);
    private final TestRecord test;
    private final TestWords words;
    private final Html html;
    private final long fromNanos;

    private TestPage(TestRecord test) {
        this.test = test;
        this.words = new TestWords(test);
        this.fromNanos = test.fromNanos();
        this.html = ReportPage.start(texts.language(), texts.text("page.title"), STYLE);
    }

    /**
     * Returns the page.
     *
     * @param recording a sentence about the recording that belongs to the page, if one was asked for
     */
    public static String of(TestRecord test, Optional<String> recording) {
        return new TestPage(test).write(recording);
    }

    private String write(Optional<String> recording) {
        summary();
        html.within("figure", () -> html.drawing(TestChart.of(test)));
        requests();
        faults();
        log();
        html.text("h2", texts.text("page.again"));
        recording.ifPresent(sentence -> html.text("p", sentence));

        html.text("p", texts.text("page.plan", words.howToPlay("plan.yaml", Shell.ANY)));
        html.text("pre", PlanWriter.write(TestPlan.of(test)));
        if (!test.checks().isEmpty()) {
            html.text("h1", texts.text("page.checks"));
            if (!test.unchecked().isEmpty()) {
                html.text(
                        "p class=" + DrillVerdict.UNCHECKED,
                        texts.text(
                                "page.unchecked",
                                test.unchecked().stream().map(TestFault::name).collect(Collectors.joining(", "))));
            }
            ReportHtml.addRuns(html, test.checks(), DrillReportFormatter.LOCALIZED);
        }
        return html.done();
    }

    private void summary() {
        html.text("h1", texts.text("page.title"));
        html.text(
                "p",
                texts.text(
                        "page.facts",
                        clusterName(),
                        test.lanes().size(),
                        versions(),
                        test.wire().label(),
                        Formats.zonedDateTime(Instant.ofEpochMilli(test.now().wallMillisAt(test.fromNanos()))),
                        Formats.seconds(test.toNanos() - test.fromNanos())));
        test.repeated().ifPresent(plan -> {
            List<String> sentences = words.comparison(plan);
            html.text(
                    "p class=" + (sentences.size() == 1 ? DrillVerdict.SOUND : DrillVerdict.WRONG),
                    sentences.getFirst());
            html.within("ul", () -> sentences.stream().skip(1).forEach(sentence -> html.text("li", sentence)));
        });
        html.within(
                "table",
                () -> words.figures()
                        .forEach(figure -> html.within("tr", () -> {
                            html.text("th", figure.name());
                            html.text(figure.isBad() ? "td class=" + DrillVerdict.WRONG : "td", figure.value());
                        })));
        html.text("p", texts.text("page.rules"));
    }

    private String clusterName() {
        String name = test.state().target().map(Target::name).orElse("");
        return name.equals(LocalLab.NAME) ? texts.text("page.local") : name;
    }

    private String versions() {
        return test.state().nodes().all().stream()
                .map(node -> node.facts().welcome().getServerVersion())
                .filter(version -> !version.isEmpty())
                .distinct()
                .sorted()
                .collect(Collectors.joining(", "));
    }

    private void requests() {
        if (test.requests().isEmpty()) {
            return;
        }
        html.text("h2", texts.text("page.requests"));
        html.within("table class='list requests'", () -> {
            row(
                    "th",
                    texts.text("column.at"),
                    texts.text("column.request"),
                    texts.text("column.outcome"),
                    texts.text("column.fate"));
            test.requests()
                    .forEach(entry -> row(
                            "td",
                            time(entry.startedNanos()),
                            words.name(entry),
                            words.outcome(entry),
                            words.fate(entry)));
        });
    }

    private void faults() {
        if (test.faults().isEmpty() && test.clientFaults().isEmpty()) {
            return;
        }
        html.text("h2", texts.text("page.faults"));
        html.within("table class=list", () -> {
            row(
                    "th",
                    texts.text("column.at"),
                    texts.text("column.fault"),
                    texts.text("column.lasted"),
                    texts.text("column.leader"),
                    texts.text("column.outage"));
            IntStream.range(0, test.faults().size()).forEach(this::fault);
            test.clientFaults()
                    .forEach(click -> row(
                            "td",
                            time(click.atNanos()),
                            texts.text("fault.other", click.fault().label(), texts.text("log.client", click.ordinal())),
                            "",
                            "",
                            ""));
        });
        if (test.faults().stream().anyMatch(TestFault::isObserved)) {
            html.text("p", texts.text("page.observed"));
        }
    }

    /** A row has what followed its fault until the next one, which need not be its effect. */
    private void fault(int index) {
        TestFault fault = test.faults().get(index);
        long nextNanos =
                index + 1 < test.faults().size() ? test.faults().get(index + 1).atNanos() : Long.MAX_VALUE;
        LongPredicate follows = nanos -> nanos >= fault.atNanos() && nanos < nextNanos;
        row(
                "td",
                time(fault.atNanos()),
                fault.name(),
                lasted(fault.injection()),
                test.leaders().stream()
                        .filter(leader -> follows.test(leader.atNanos()))
                        .map(leader -> NodeState.nameOf(leader.change().to()))
                        .collect(Collectors.joining(", ")),
                test.outages().stream()
                        .filter(outage -> follows.test(outage.gap().toNanos()))
                        .map(words::outage)
                        .collect(Collectors.joining("; ")));
    }

    private String lasted(Injection fault) {
        return fault.undoneNanos().stream()
                .mapToObj(at -> Formats.duration(at - fault.atNanos()))
                .findFirst()
                .orElse(fault.lasts() ? texts.text("page.lasting") : "");
    }

    private void log() {
        html.text("h2", texts.text("page.log"));
        html.within(
                "table class='list log'",
                () -> TestLog.of(test)
                        .forEach(line -> html.within(
                                "tr class=" + line.kind(),
                                () -> Stream.of(
                                                time(line.atNanos()),
                                                Formats.timeOfDay(test.now().wallMillisAt(line.atNanos())),
                                                line.subject(),
                                                line.sentence())
                                        .forEach(cell -> html.text("td", cell)))));
    }

    private void row(String tag, String... cells) {
        html.within("tr", () -> Stream.of(cells).forEach(cell -> html.text(tag, cell)));
    }

    private String time(long nanos) {
        return nanos < fromNanos
                ? texts.text("page.before")
                : Formats.sinceStart(TimeUnit.NANOSECONDS.toMillis(nanos - fromNanos));
    }
}
