package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.EnglishLocale;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.RelayNotice;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.analysis.Assessment;
import io.ticketing.app.operations.analysis.InsightQuery;
import io.ticketing.app.operations.analysis.alarms.SavedThresholds;
import io.ticketing.app.operations.analysis.alarms.Threshold;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.analysis.incidents.IncidentList;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.history.HistoryRecordings;
import io.ticketing.app.operations.recording.history.ServerAssessor;
import io.ticketing.app.operations.recording.replay.RecordingAssessor;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.ReadersNames;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.problem.Problem;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing diagnose}. */
@CommandLine.Command(
        name = "diagnose",
        description = {
            "Find problems with a server's locks, and print the evidence and what to do.",
            "The command reads what a monitor has found, or else the server's history or a recording. It exits with"
                    + " code 12 if there is a critical finding or a warning."
        },
        footer = {"  ticketing diagnose", "  ticketing diagnose --json", "  ticketing diagnose monday.rec"})
public final class DiagnoseCommand extends BaseCommand {

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "A recording to diagnose instead of a server. Without --at, findings that have ended also"
                    + " affect the exit code.")
    private @Nullable Path file;

    @Mixin
    private ServerOption server = new ServerOption();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Diagnose an earlier moment, such as 19:25:48, 2026-03-02 12:03 or an ISO 8601 time. +90s"
                    + " counts from the start of the data, and -5m counts back from now or from the end of"
                    + " the recording.")
    private @Nullable String at;

    @Mixin
    private NamesOption names = new NamesOption();

    @Option(names = "--json", description = "Print one JSON object for each finding, the most important first.")
    private boolean json;

    /** No link leads to a recording. */
    private Optional<ConsoleLinks> links = Optional.empty();

    @Override
    protected ExitCode run() throws InterruptedException {
        EnglishLocale.makeDefault();
        if (file != null) {
            RecordingFile.refuseServer(server, this);
            return RecordingFile.read(file, this, this::diagnose);
        }
        long nowMillis = System.currentTimeMillis();
        Optional<MomentArgument> moment = Optional.ofNullable(at).map(typed -> new MomentArgument(typed, this));
        Duration age = moment.map(then -> then.age(nowMillis)).orElse(Duration.ZERO);
        Target target = server.observedTarget();
        ReadersNames lookup = names.orSavedOf(server.target());
        List<Threshold> thresholds = thresholdsOf(server.target());
        try (ServerAssessor assessor =
                new ServerAssessor(target, ObservedTable.overTcp(target), InsightQuery.DEFAULT, thresholds)) {
            assessor.follow(lookup);
            links = Optional.of(ConsoleLinks.of(server.target())
                    .byClockOf(() -> assessor.state().journal()));
            if (moment.isEmpty()) {
                return diagnoseNow(assessor, lookup);
            }
            assessor.awaitNodes();
            if (!isSeen(assessor.state())) {
                return diagnoseNow(assessor, lookup);
            }
            RelayNotice.print(assessor.state().nodes(), errors());
            Assessment then = HistoryRecordings.readAround(
                    assessor.state(),
                    age.plusMillis(System.currentTimeMillis() - nowMillis),
                    history -> RecordingAssessor.at(
                            history, moment.get().inHistory(history, nowMillis), lookup.declared(), thresholds));
            ExitCode result = reportMoment(then, lookup);
            if (assessor.state().nodes().isCluster()
                    && !then.diagnosis().scope().isLive()) {
                warn("If there was a leader then, it alone has recorded the locks. Its history is missing while it is"
                        + " down, and is lost in a restart if it runs with --history off.");
            }
            return result;
        } catch (IOException | UncheckedIOException unread) {
            return fail(ExitCode.NO_CONNECTION, "--at needs the server's history. " + Problem.from(unread));
        }
    }

    private List<Threshold> thresholdsOf(Target target) {
        return SavedThresholds.ofCurrentUser(target, this::warn);
    }

    private static boolean isSeen(ConsoleState state) {
        return state.nodes().all().stream().anyMatch(NodeState::isLive);
    }

    private ExitCode diagnoseNow(ServerAssessor assessor, NameLookup lookup) throws InterruptedException {
        ServerAssessor.Answer answer = assessor.diagnose();
        Assessment now = answer.assessment();
        FindingPrinter printer = printer(now, lookup);
        printer.printMoment(new ReleaseHint(Shell.local(), serverArguments())::commands, answer.incidents());
        printer.printJudge();

        if (!isSeen(assessor.state())) {
            return fail(
                    ExitCode.NO_CONNECTION,
                    LinkProblem.of(assessor.state().nodes()).orElse("The server did not answer in time."));
        }
        RelayNotice.print(assessor.state().nodes(), errors());
        if (now.diagnosis().judged().isEmpty()) {
            MissingHistoryWarning.of(assessor.history()).ifPresent(this::warn);
        }
        warnIfUnobserved(now, printer);
        return whyUnjudged(now.diagnosis())
                .map(why -> fail(ExitCode.NO_CONNECTION, why))
                .orElseGet(() -> exitCodeOf(now.diagnosis()));
    }

    /** Returns why the lack of a warning says nothing about the present locks, although a node answers. */
    static Optional<String> whyUnjudged(Diagnosis diagnosis) {
        DiagnosisScope scope = diagnosis.scope();
        if (diagnosis.needsAttention() || scope.hasStopped() || scope.isLive()) {
            return Optional.empty();
        }
        return Optional.of(
                scope.isCatchingUp()
                        ? "The server's events arrive too late to be judged. Check the load of this machine, and its network."
                        : "The server's keys did not arrive in time.");
    }

    /**
     * Returns the options that select the server and configure the connection, so that a suggested command goes to the
     * same server.
     */
    private List<String> serverArguments() {
        return spec.commandLine().getParseResult().matchedOptionsSet().stream()
                .filter(option -> !List.of("--json", "--at", NamesOption.NAME).contains(option.longestName()))
                .flatMap(option -> option.arity().max() == 0
                        ? Stream.of(option.longestName())
                        : option.originalStringValues().stream()
                                .flatMap(value -> Stream.of(option.longestName(), value)))
                .toList();
    }

    private ExitCode diagnose(Recording recording) {
        recording.requireNodes();
        Target target = StoreSeeker.targetOf(recording);
        NameLookup lookup = names.orThoseOf(recording);
        if (at != null) {
            long nanos = new MomentArgument(at, this).in(recording);
            return reportMoment(
                    RecordingAssessor.at(recording, nanos, lookup.declared(), thresholdsOf(target)), lookup);
        }
        Assessment whole = RecordingAssessor.whole(recording, lookup.declared(), thresholdsOf(target));
        FindingPrinter printer = printer(whole, lookup);
        List<Finding> all =
                whole.diagnosis().activeAndEnded().sorted(Finding.BY_HARM).toList();
        printer.printRecordingFindings(all);
        warnIfUnobserved(whole, printer);
        boolean hasTrouble = all.stream().anyMatch(finding -> finding.severity().isAtLeast(Severity.WARNING));
        return hasTrouble ? ExitCode.ALARM : exitCodeOf(whole.diagnosis());
    }

    private ExitCode reportMoment(Assessment then, NameLookup lookup) {
        FindingPrinter printer = printer(then, lookup);
        printer.printMoment(_ -> List.of(), IncidentList.NONE);
        warnIfUnobserved(then, printer);
        return exitCodeOf(then.diagnosis());
    }

    /** A script must not take a diagnosis that has failed for an all-clear. */
    static ExitCode exitCodeOf(Diagnosis diagnosis) {
        if (diagnosis.needsAttention()) {
            return ExitCode.ALARM;
        }
        return diagnosis.scope().hasFailed() ? ExitCode.BUG : ExitCode.OK;
    }

    private FindingPrinter printer(Assessment assessment, NameLookup lookup) {
        return new FindingPrinter(new Printer(out(), json), assessment.diagnosis(), assessment.at(), lookup, links);
    }

    /** Warns about time that was not observed, so that empty output is not mistaken for a healthy server. */
    private void warnIfUnobserved(Assessment assessment, FindingPrinter printer) {
        Diagnosis diagnosis = assessment.diagnosis();
        if (!diagnosis.scope().isLive()) {
            warn("The locks were not observed at " + printer.moment() + ". " + printer.scope());
        } else if (json
                && (diagnosis.scope().hasFailed()
                        || diagnosis.scope().unobservedNanos() >= TimeUnit.SECONDS.toNanos(1))) {
            warn(printer.scope());
        }
        printer.leftOut().ifPresent(this::warn);
    }
}
