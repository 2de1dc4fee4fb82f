package io.ticketing.app.cli.inspect.monitor;

import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.cli.inspect.ConsoleLinks;
import io.ticketing.app.cli.inspect.FindingPrinter;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.NextStep;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.server.metrics.Health;
import io.ticketing.server.metrics.HttpPages;
import io.ticketing.server.metrics.Page;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Builds the monitor's pages from its latest report. A report that has not been renewed is never passed off as the
 * present. This class is thread-safe.
 */
final class MonitorPages {
    /** Reading a million keys can keep the analysis busy for some seconds. */
    static final long STALE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final ConsoleLinks links;
    private final LongSupplier nanoTime;
    private volatile MonitorReport report;

    MonitorPages(MonitorReport first, ConsoleLinks links, LongSupplier nanoTime) {
        this.report = first;
        this.links = links;
        this.nanoTime = nanoTime;
    }

    void show(MonitorReport next) {
        report = next;
    }

    HttpPages overHttp() {
        return new HttpPages(this::metrics, nanoTime)
                .with("/findings", () -> Page.text(findings()))
                .with("/health/live", () -> Page.of(health(report)));
    }

    /** A restart gives a monitor a new reader and a new diagnosis, but neither its server nor its names. */
    private Health health(MonitorReport latest) {
        Map<Fault, String> others = new TreeMap<>(latest.faults());
        Stream<String> output = Stream.ofNullable(others.remove(Fault.OUTPUT));
        Stream<String> stopped = latest.diagnosis().scope().hasStopped()
                ? Stream.ofNullable(others.remove(Fault.SIGHT))
                : Stream.empty();
        return new Health(
                Stream.of(stall(latest).stream(), stopped, output)
                        .flatMap(Function.identity())
                        .toList(),
                List.copyOf(others.values()));
    }

    MetricSnapshots metrics() {
        MonitorReport latest = report;
        return MonitorMetrics.of(latest, stall(latest).isEmpty());
    }

    /** Returns the text of {@code diagnose} without its commands that release locks, because those contain tokens. */
    String findings() {
        MonitorReport latest = report;
        StringWriter text = new StringWriter();
        Printer out = new Printer(new PrintWriter(text), false);
        Optional<String> warning = stall(latest)
                .or(() -> latest.isObserving()
                        ? Optional.empty()
                        : Optional.of("The monitor does not see the server's locks now, so trouble may go unnoticed."));
        Stream.concat(warning.stream(), new TreeMap<>(latest.faults()).values().stream())
                .forEachOrdered(sentence -> out.lines(Stream.of(sentence, "")));

        Diagnosis diagnosis = warning.isPresent() && latest.diagnosis().scope().isLive()
                ? latest.diagnosis().interrupted()
                : latest.diagnosis();
        FindingPrinter printer = new FindingPrinter(out, diagnosis, latest.at(), latest.names(), Optional.of(links));
        printer.printMoment(MonitorPages::insteadOfCommands, latest.records().get());
        printer.leftOut().ifPresent(out::line);
        return text.toString();
    }

    private static List<String> insteadOfCommands(Finding finding) {
        return finding.nextStep() instanceof NextStep.Release
                ? List.of("# To get the commands for this force release, run ticketing diagnose.")
                : List.of();
    }

    private Optional<String> stall(MonitorReport latest) {
        long ageNanos = nanoTime.getAsLong() - latest.at().nowNanos();
        return ageNanos < STALE_NANOS
                ? Optional.empty()
                : Optional.of("The monitor has made no diagnosis for " + Formats.duration(ageNanos) + ". Restart it.");
    }
}
