package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.DeferredShutdown;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.arguments.SecondsOption;
import io.ticketing.app.cli.base.connection.LinkProblem;
import io.ticketing.app.cli.base.connection.ObservedTable;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.log.ProcessOutput;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.recording.Recorder;
import io.ticketing.app.operations.state.Action;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.app.operations.state.session.Observation;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.JournalDepth;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing record}. */
@CommandLine.Command(
        name = "record",
        description = {
            "Record the keys and events of a server or cluster to a file.",
            "The recording runs until Ctrl-C, SIGTERM or the end of --seconds."
        },
        footer = {
            "  ticketing record monday.rec",
            "  ticketing record --server a:5225,b:5225,c:5225 --limit 500 --seconds 3600 monday.rec"
        })
public final class RecordCommand extends BaseCommand {
    private static final long POLL_MILLIS = 200;
    private static final long BYTES_PER_MEBIBYTE = 1024L * 1024;
    private static final int MAX_LIMIT_MEBIBYTES = 100_000;

    @Parameters(index = "0", paramLabel = "FILE", description = "The file to write. It must not exist yet.")
    private Path file = Path.of("ticketing.rec");

    @Mixin
    private ServerOption server = new ServerOption();

    @Option(
            names = "--limit",
            paramLabel = "MIB",
            defaultValue = "1000",
            description =
                    "The maximum disk space, in MiB. When FILE reaches half of it, FILE is renamed to FILE.1 and a"
                            + " new FILE is started (default: ${DEFAULT-VALUE}).")
    private int limitMebibytes;

    @Mixin
    private SecondsOption endAfter = new SecondsOption();

    private volatile boolean isStopped;
    private boolean hasConnected;
    private Optional<Problem> reportedLoss = Optional.empty();

    @Override
    protected ExitCode run() throws InterruptedException {
        if (limitMebibytes < 1 || limitMebibytes > MAX_LIMIT_MEBIBYTES) {
            throw usageError("--limit must be from 1 to " + MAX_LIMIT_MEBIBYTES + ", not " + limitMebibytes + ".");
        }
        Target target = server.observedTarget();
        try (DeferredShutdown _ = DeferredShutdown.withGracePeriod(() -> isStopped = true)) {
            Recorder begun = begin();
            warnIfRotatedFileExists(begun.rotatedPath());
            ExitCode code = recordInto(begun, target);
            if (isStopped) {
                // A requested stop exits with the command's own code instead of 128 + the signal number.
                ProcessOutput.halt(code.number());
            }
            return code;
        }
    }

    private Recorder begin() {
        try {
            return Recorder.create(file, limitMebibytes * BYTES_PER_MEBIBYTE, System::nanoTime, InstantSource.system());
        } catch (FileAlreadyExistsException _) {
            throw usageError(file + " already exists and was not changed. Choose a new file name.");
        } catch (IOException failed) {
            throw usageError(file + " cannot be written: " + AppProblem.ofWriting(failed) + ". Choose another path.");
        }
    }

    /**
     * Warns if FILE.1, the rotated part of an earlier recording, exists. This is not an error, because scripts may
     * delete only FILE before each run.
     */
    private void warnIfRotatedFileExists(Path older) {
        if (Files.exists(older)) {
            warn(older
                    + " is not part of this recording, and will be overwritten when the recording reaches"
                    + " half of --limit. Move it if you want to keep it.");
        }
    }

    private ExitCode recordInto(Recorder begun, Target target) throws InterruptedException {
        try {
            ExitCode code = record(begun, target);
            reportLoss(begun);
            return code;
        } catch (IOException failed) {
            return fail(
                    ExitCode.USAGE,
                    "The recording has stopped, because " + file + " cannot be written any more: "
                            + AppProblem.ofWriting(failed)
                            + (begun.loss().isPresent()
                                    ? ". Start a new recording under another name."
                                    : ". The part written so far is readable. Free some disk space, and start a new"
                                            + " recording."));
        }
    }

    private void reportLoss(Recorder recorder) {
        if (!recorder.loss().equals(reportedLoss)) {
            reportedLoss = recorder.loss();
            reportedLoss.ifPresent(loss -> warn(loss.toString()));
        }
    }

    /**
     * Observes the server in the same way as the console, so that the recording contains what the console would have
     * shown. The file is closed before the connections, because closing the connections may outlast the time allowed
     * for shutdown.
     */
    private ExitCode record(Recorder recorder, Target target) throws InterruptedException, IOException {
        JournalLink journal = new JournalLink(JournalDepth.JOURNAL_DEPTH_RECENT, () -> new byte[0]);
        recorder.keepJournal(journal::journal);
        try (Observation observation = new Observation(
                        target,
                        ObserverSubscription.EVERYTHING,
                        journal.around(ObservedTable.overTcp(target, "ticketing record")),
                        System::nanoTime,
                        (_, _) -> {});
                recorder) {
            return record(recorder, observation);
        }
    }

    private ExitCode record(Recorder recorder, Observation observation) throws InterruptedException, IOException {
        LinkNotices notices = new LinkNotices(errors());
        WatchTimer timer = new WatchTimer(endAfter.seconds(), System.nanoTime());
        while (!isStopped && !timer.isOver(observation.nodes(), System.nanoTime())) {
            takeNext(observation, recorder);
            notices.report(observation.nodes());
            if (LinkProblem.isFinal(observation.nodes())) {
                takeRest(observation, recorder);
                return ExitCode.NO_CONNECTION;
            }
            recorder.tick();
            reportLoss(recorder);
            if (recorder.neededBytes().isPresent()) {
                return endFor(recorder.neededBytes().getAsLong());
            }
        }
        takeRest(observation, recorder);
        return hasConnected || isStopped
                ? ExitCode.OK
                : fail(
                        ExitCode.NO_CONNECTION,
                        "No server was reached, so " + file
                                + " has no keys or events. Run ticketing doctor to find the cause.");
    }

    private ExitCode endFor(long neededBytes) {
        return fail(
                ExitCode.USAGE,
                "The recording has stopped, because the snapshot of all keys leaves too little space for events"
                        + " with --limit "
                        + limitMebibytes + ". The part written so far is readable. Record again with --limit "
                        + Math.ceilDiv(neededBytes, BYTES_PER_MEBIBYTE) + " or more.");
    }

    /** Records only the updates that are queued now, because more keep arriving while the connections are open. */
    private void takeRest(Observation observation, Recorder recorder) throws InterruptedException, IOException {
        for (int left = observation.backlog(); left > 0; left--) {
            takeNext(observation, recorder);
        }
    }

    private void takeNext(Observation observation, Recorder recorder) throws InterruptedException, IOException {
        Action.Observed report = observation.advance(POLL_MILLIS).orElse(null);
        if (report == null) {
            return;
        }
        recorder.accept(report.node(), report.signal());
        hasConnected |= report.signal() instanceof Signal.Connected;
        reportConnection(report.signal());
    }

    /** Prints a line when a node accepts or refuses the connection. */
    private void reportConnection(Signal signal) {
        if (signal instanceof Signal.Refused refused) {
            errors().line("ticketing: " + refused.problem());
        } else if (signal instanceof Signal.Connected connected) {
            errors().line("ticketing: recording " + connected.address() + ".");
        }
    }
}
