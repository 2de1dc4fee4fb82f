package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.connection.RelayNotice;
import io.ticketing.app.cli.base.terminal.CsvPrinter;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.recording.Recording;
import io.ticketing.app.operations.recording.compare.AlignedState;
import io.ticketing.app.operations.recording.compare.Comparison;
import io.ticketing.app.operations.recording.compare.KeyPair;
import io.ticketing.app.operations.recording.compare.KeyTotals;
import io.ticketing.app.operations.recording.compare.RecordingTotals;
import io.ticketing.app.operations.recording.replay.StoreSeeker;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.Signal;
import io.ticketing.protocol.Key;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing replay}. */
@CommandLine.Command(
        name = "replay",
        description = {"Print the events in a recording, or its keys at a given time.", "No server is needed."},
        footer = {
            "  ticketing replay monday.rec --json | jq 'select(.row == \"A5\")'",
            "  ticketing replay monday.rec --at 2026-03-02T12:03:07+01:00",
            "  ticketing replay monday.rec --speed 10",
            "  ticketing replay monday.rec --compare tuesday.rec"
        })
public final class ReplayCommand extends BaseCommand {
    private static final double MIN_SPEED = 0.1;
    private static final double MAX_SPEED = 100;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "A recording, such as one written by the record command.")
    private Path file = Path.of("ticketing.rec");

    @Mixin
    private FilterOption filter = new FilterOption();

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description = "Print the keys at this time, such as 19:25:48, 2026-03-02 12:03 or an ISO 8601 time. +90s"
                    + " counts from the start of the recording, and -5m counts back from its end.")
    private @Nullable String at;

    @Option(
            names = "--speed",
            paramLabel = "TIMES",
            description =
                    "Print the events with their original timing, sped up by this factor, from 0.1 to 100 (default:"
                            + " no delays).")
    private @Nullable Double speed;

    @Option(
            names = "--compare",
            paramLabel = "OTHER",
            description = "Compare FILE with this recording, aligning their starts. It compares the overall statistics,"
                    + " or with --at the keys at that time.")
    private @Nullable Path other;

    @Mixin
    private NamesOption names = new NamesOption();

    @Option(names = "--json", description = "Print JSON: one object on each line for events, or one array for keys.")
    private boolean json;

    @Option(names = "--csv", description = "Print the events or keys as CSV.")
    private boolean csv;

    private Predicate<Key> wanted = _ -> true;
    private NameLookup lookup = NameTable.EMPTY;

    @Override
    protected ExitCode run() {
        checkOneFormat(json, csv);
        if (speed != null && !(speed >= MIN_SPEED && speed <= MAX_SPEED)) {
            throw usageError("--speed must be from 0.1 to 100, not " + speed + ".");
        }
        if (csv && other != null) {
            throw usageError("--compare cannot be combined with --csv. Use --json, or omit both for text.");
        }
        wanted = filter.validatedKeyMatcher();
        return RecordingFile.read(file, this, recording -> {
            lookup = names.orThoseOf(recording);
            if (other != null) {
                compare(recording, other);
            } else if (at == null) {
                events(recording);
            } else {
                recording.requireKeys();
                keys(recording, instant(recording, at));
            }
            return ExitCode.OK;
        });
    }

    private void compare(Recording recording, Path second) throws IOException {
        try (Comparison comparison = Comparison.open(file, second)) {
            RecordingFile.warnAboutDefects(second, comparison.defectsOfSecond(), this);
            RelayNotice.print(comparison.secondRecording(), this);
            if (at == null) {
                compareEntireRecordings(comparison);
            } else {
                recording.requireKeys();
                comparison.secondRecording().requireKeys();
                compareKeys(comparison, instant(recording, at) - recording.startNanos());
            }
        }
    }

    private void compareEntireRecordings(Comparison comparison) {
        filter.warnWithoutTable("a comparison without --at");
        Stream.of(comparison.first(), comparison.second())
                .filter(totals -> totals.leftOut() > 0)
                .forEach(totals -> warn(totals.file() + " has more than " + RecordingTotals.MAX_KEYS
                        + " keys. The remaining keys are included in the totals, but are not listed."));
        List<KeyTotals> keys = comparison.keyTotals().stream()
                .filter(key -> wanted.test(key.key()))
                .toList();
        if (json) {
            textOut().document(ComparisonReport.json(comparison.first(), comparison.second(), keys, lookup));
        } else {
            ComparisonReport.print(textOut(), comparison.first(), comparison.second(), keys, lookup);
        }
    }

    private void compareKeys(Comparison comparison, long offsetNanos) {
        filter.warnWithoutOrder("a comparison");
        comparison.filesWithoutDataAt(offsetNanos).forEach(this::warnOfMissingData);
        AlignedState then = comparison.stateAt(offsetNanos);
        List<KeyPair> keys = then.keys().stream()
                .filter(key -> wanted.test(key.key()))
                .filter(key -> key.first()
                                .filter(filter.subscribedAt(then.first().nowNanos()))
                                .isPresent()
                        || key.second()
                                .filter(filter.subscribedAt(then.second().nowNanos()))
                                .isPresent())
                .filter(key -> !key.differences().isEmpty())
                .toList();
        if (json) {
            textOut().list(keys.stream().map(key -> ComparisonReport.json(then, key, lookup)));
        } else {
            ComparisonReport.print(textOut(), then, keys, lookup);
        }
    }

    private void events(Recording recording) {
        filter.warnWithoutTable("events");
        long beganNanos = System.nanoTime();
        Optional<CsvPrinter> table = csv ? Optional.of(new CsvPrinter(out(), lookup)) : Optional.empty();
        EventPrinter printer = new EventPrinter(wanted, new Printer(out(), json), table, lookup);
        recording.forEach(entry -> {
            if (entry.signal() instanceof Signal.Events batch) {
                await(beganNanos, entry.atNanos() - recording.startNanos());
                printer.print(batch, entry.node().toString());
            }
        });
    }

    private void await(long beganNanos, long afterNanos) {
        long due = speed == null ? beganNanos : beganNanos + (long) (afterNanos / speed);
        while (due - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(due - System.nanoTime());
        }
    }

    private long instant(Recording recording, String time) {
        return new MomentArgument(time, this).in(recording);
    }

    private void warnOfMissingData(Path recording) {
        warn(recording
                + " has no data from the server at that time. The keys shown are the last ones recorded"
                + " before it, if any.");
    }

    private void keys(Recording recording, long atNanos) {
        StoreSeeker seeker = new StoreSeeker(recording, 0);
        if (!seeker.isSeenAt(atNanos)) {
            warnOfMissingData(file);
        }
        List<ReportedKey> keys = filter.apply(seeker.keysAt(atNanos).values().stream()
                .filter(filter.subscribedAt(atNanos))
                .toList());
        UndatedWaitsNotice.of(seeker.store().state(), keys).ifPresent(this::warn);
        ClockMapping then = new ClockMapping(atNanos, recording.wallMillis(atNanos));
        if (csv) {
            new CsvPrinter(out(), lookup).keys(keys, then);
            return;
        }
        if (json) {
            textOut().list(keys.stream().map(KeyColumns.ALL.json(then, lookup)));
            return;
        }
        KeyTable.print(textOut(), keys, atNanos, lookup);
    }
}
