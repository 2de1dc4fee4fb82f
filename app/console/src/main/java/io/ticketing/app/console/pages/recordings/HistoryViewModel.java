package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.SignalBuffer;
import io.ticketing.app.operations.recording.history.HistoryRecordings;
import io.ticketing.app.operations.recording.history.HistoryReplay;
import io.ticketing.app.operations.recording.replay.RecordingCoverage;
import io.ticketing.app.operations.recording.replay.RecordingMetadata;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.recording.SignalEntry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/**
 * Makes a window show its server as it was at an earlier time, using the history that the server stores, and returns
 * the window to live data. Use this class only on the JavaFX thread.
 */
public final class HistoryViewModel {
    private static final Duration SAME_MOMENT = Duration.ofSeconds(1);

    /** How far a server's history may be behind the present. */
    private static final Duration LAG = Duration.ofSeconds(5);

    private final Texts texts = Texts.forPackageOf(HistoryViewModel.class);
    private final Display display;
    private final Executor fx;
    private volatile ConsoleState live = ConsoleState.EMPTY;
    private final SignalBuffer seen;
    private final ReadOnlyObjectWrapper<OptionalInt> percentLoaded = new ReadOnlyObjectWrapper<>(OptionalInt.empty());
    private @Nullable CompletableFuture<HistoryReplay> loading;
    private int newestRequest;
    private Supplier<Stream<Course>> present = Stream::empty;
    private Optional<Instant> offered = Optional.empty();

    /** The window that shows either an earlier state of the server or live data. */
    public interface Display {
        /**
         * Shows a replay of the given server's stored history instead of the current content. The display must close
         * the replay when it no longer needs it.
         */
        void showHistory(HistoryReplay history, Target target, Optional<Key> key);

        /** Shows live data at the same place, or opens the key if there is one. */
        void showLive(Optional<Key> key);

        /** Shows live data, and forgets the place, which belongs to another server. */
        void closeHistory();

        Notifier notifier();
    }

    /**
     * Creates the model, which shows live data.
     *
     * @param seen remembers what the console has received, and so the history that a node has lost
     */
    public HistoryViewModel(Display display, SignalBuffer seen, Executor fx) {
        this.seen = seen;
        this.display = display;
        this.fx = fx;
    }

    /** Receives the server's current state. Switching to another server returns the window to live data. */
    public void accept(ConsoleState state) {
        if (!state.target().equals(live.target())) {
            cancelLoading();
            offered = Optional.empty();
            display.closeHistory();
        }
        live = state;
    }

    /** Sets the moment that the live window offers to show with one click, so that it can be compared with the present. */
    public void offerReturnTo(Instant moment) {
        offered = Optional.of(moment);
    }

    /** Sets the live findings. They tell at once how the trouble of the last hour has ended, long before a replay can. */
    public void setPresent(InsightSource source, NameLookup names, Supplier<ClockMapping> clock) {
        present = () -> Course.ofLive(source.newest().diagnosis(), names, clock.get());
    }

    Stream<Course> presentCourses() {
        return present.get();
    }

    Optional<Instant> offeredMoment() {
        return offered;
    }

    /** Returns the console's current state, even while the window shows an earlier time. Any thread may call it. */
    public ConsoleState live() {
        return live;
    }

    /** Saves the last hour as {@link HistoryRecordings#saveLastHour} does. Any thread may call it. */
    public CompletableFuture<Void> saveLastHour(Path file) {
        ConsoleState now = live;
        return HistoryRecordings.saveLastHour(now, remembered(now), file);
    }

    /** Saves a period as {@link HistoryRecordings#save} does. Any thread may call it. */
    public CompletableFuture<Void> save(RecordingCoverage.Period period, Path file) {
        ConsoleState now = live;
        return HistoryRecordings.save(now, remembered(now), period, file);
    }

    private List<SignalEntry> remembered(ConsoleState state) {
        return state.target().map(seen::remembered).orElse(List.of());
    }

    /** Returns how far back the nodes' history or the console's own memory reaches, or empty if there is neither. */
    Optional<Duration> reach() {
        Stream<Duration> own = live.target().stream()
                .flatMapToLong(server -> seen.rememberedSinceNanos(server).stream())
                .mapToObj(since -> Duration.ofNanos(System.nanoTime() - since));
        Stream<Duration> stored = live.nodes().all().stream()
                .filter(NodeState::offersHistory)
                .map(node -> Duration.ofMillis(node.facts().figures().getHistoryMillis()));
        return Stream.concat(own, stored).max(Comparator.naturalOrder());
    }

    /** Returns whether the history still reaches back to this moment. */
    public boolean has(Instant moment) {
        return reach().filter(
                        reach -> !moment.isBefore(Instant.now().minus(reach).minus(SAME_MOMENT)))
                .isPresent();
    }

    /** Returns how much of an earlier time has been loaded, from 0 to 100, or empty while nothing is being loaded. */
    ReadOnlyObjectProperty<OptionalInt> percentLoadedProperty() {
        return percentLoaded.getReadOnlyProperty();
    }

    /**
     * Loads and shows the server as it was at the given time, unless another time is being loaded. If loading fails,
     * the key is shown with live data and a notice gives the reason.
     */
    public void goTo(Instant moment, Optional<Key> key) {
        load(moment, history -> show(history, moment, key), failure -> {
            display.showLive(key);
            warnOf(failure);
        });
    }

    /** Is like {@link #goTo}, but leaves the window as it is and runs {@code lacking} if it cannot show this very time. */
    public void goExactlyTo(Instant moment, Optional<Key> key, Runnable lacking) {
        load(
                moment,
                history -> {
                    if (covers(history.replay().metadata(), moment.toEpochMilli())) {
                        show(history, moment, key);
                    } else {
                        history.close();
                        lacking.run();
                    }
                },
                failure -> {
                    // A history that cannot be read may well have the moment, and the operator can do something about
                    // that.
                    if (!Problem.from(failure).code().equals("past.none")) {
                        warnOf(failure);
                    }
                    lacking.run();
                });
    }

    private static boolean covers(RecordingMetadata recorded, long wallMillis) {
        return wallMillis >= recorded.startWallMillis() - SAME_MOMENT.toMillis()
                && wallMillis <= recorded.wallMillis(recorded.startNanos() + recorded.lengthNanos()) + LAG.toMillis();
    }

    private void warnOf(Throwable failure) {
        display.notifier().warn(texts.text("past.failed", Problem.from(failure)));
    }

    private void load(Instant moment, Consumer<HistoryReplay> loaded, Consumer<Throwable> failed) {
        if (loading != null) {
            return;
        }
        int mine = ++newestRequest;
        percentLoaded.set(OptionalInt.of(0));
        CompletableFuture<HistoryReplay> started =
                HistoryRecordings.replayAt(live, remembered(live), moment, progressOf(mine));
        loading = started;
        var _ = started.whenCompleteAsync(
                (history, failure) -> {
                    if (mine != newestRequest) {
                        Optional.ofNullable(history).ifPresent(HistoryReplay::close);
                        return;
                    }
                    cancelLoading();
                    if (failure == null) {
                        loaded.accept(history);
                    } else {
                        failed.accept(failure);
                    }
                },
                fx);
    }

    /** Passes only whole percents to the JavaFX thread, because progress is reported for every recorded update. */
    private DoubleConsumer progressOf(int request) {
        AtomicInteger reported = new AtomicInteger();
        return share -> {
            int percent = (int) (100 * share);
            if (reported.getAndSet(percent) != percent) {
                fx.execute(() -> {
                    if (request == newestRequest) {
                        percentLoaded.set(OptionalInt.of(percent));
                    }
                });
            }
        };
    }

    /** Ends the loading of an earlier time, if there is any, and leaves the window as it is. */
    void cancelLoading() {
        newestRequest++;
        if (loading != null) {
            loading.cancel(true);
            loading = null;
        }
        percentLoaded.set(OptionalInt.empty());
    }

    private void show(HistoryReplay history, Instant moment, Optional<Key> key) {
        offered = Optional.empty();
        display.showHistory(history, live.target().orElseThrow(), key);
        long startMillis = history.replay().metadata().startWallMillis();
        if (moment.isBefore(Instant.ofEpochMilli(startMillis).minus(SAME_MOMENT))) {
            display.notifier()
                    .warn(texts.text(
                            "past.later", Formats.dayAndTime(moment.toEpochMilli()), Formats.dayAndTime(startMillis)));
        }
    }

    /** Returns to live data, and abandons any earlier state that is being loaded. */
    public void returnToNow() {
        cancelLoading();
        display.showLive(Optional.empty());
    }

    void showLinkCopied() {
        display.notifier().inform(texts.text("past.copied"));
    }
}
