package io.ticketing.app.console.pages.recordings;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.recording.history.HistoryRecordings;
import io.ticketing.app.operations.recording.history.HistoryReplay;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Makes a window show its server as it was at an earlier time, using the history that the server stores, and returns
 * the window to live data. Use this class only on the JavaFX thread.
 */
public final class HistoryViewModel {
    private final Texts texts = Texts.forPackageOf(HistoryViewModel.class);
    private final Display display;
    private final Executor fx;
    private volatile ConsoleState live = ConsoleState.EMPTY;
    private int newestRequest;
    private boolean isLoading;
    private @Nullable Linked linked;

    /** The window that shows either an earlier state of the server or live data. */
    public interface Display {
        /**
         * Shows a replay of the given server's stored history instead of the current content. The display must close
         * the replay when it no longer needs it.
         */
        void showHistory(HistoryReplay history, Target target, Optional<Key> key);

        /** Shows live data, and selects the key if there is one. */
        void showLive(Optional<Key> key);

        void showNotice(String notice);
    }

    private record Linked(Target target, ProfileLink link) {}

    public HistoryViewModel(Display display, Executor fx) {
        this.display = display;
        this.fx = fx;
    }

    /**
     * Receives the server's current state. Switching to another server returns the window to live data, and a pending
     * link is opened once its server is connected.
     */
    public void accept(ConsoleState state) {
        if (!state.target().equals(live.target())) {
            returnToNow();
        }
        live = state;
        Linked due = linked;
        if (due != null && state.link().isLive()) {
            linked = null;
            if (state.target()
                    .filter(target -> target.id().equals(due.target().id()))
                    .isPresent()) {
                display.showLive(due.link().key());
                due.link().at().ifPresent(moment -> goTo(moment, due.link().key()));
            }
        }
    }

    /** Goes to the key and the time in a {@code ticketing://} link, as soon as the link's server is connected. */
    public void follow(Target target, ProfileLink link) {
        linked = new Linked(target, link);
    }

    /** Returns the console's current state, even while the window shows an earlier time. Any thread may call it. */
    public ConsoleState live() {
        return live;
    }

    /** Returns how far back the server's stored history reaches, or empty if no history can be read now. */
    Optional<Duration> reach() {
        return live.nodes().all().stream()
                .filter(NodeState::offersHistory)
                .map(node -> Duration.ofMillis(node.facts().figures().getHistoryMillis()))
                .max(Comparator.naturalOrder());
    }

    boolean isLoading() {
        return isLoading;
    }

    /**
     * Loads and shows the server as it was at the given time, unless another time is being loaded. If loading fails,
     * the key is shown with live data and a notice gives the reason.
     */
    public void goTo(Instant moment, Optional<Key> key) {
        if (isLoading) {
            return;
        }
        int mine = ++newestRequest;
        isLoading = true;
        var _ = HistoryRecordings.replayAt(live, moment)
                .whenCompleteAsync(
                        (history, failure) -> {
                            if (mine != newestRequest) {
                                Optional.ofNullable(history).ifPresent(HistoryReplay::close);
                                return;
                            }
                            isLoading = false;
                            if (failure == null) {
                                show(history, moment, key);
                            } else {
                                display.showLive(key);
                                display.showNotice(texts.text("past.failed", Problem.from(failure)));
                            }
                        },
                        fx);
    }

    private void show(HistoryReplay history, Instant moment, Optional<Key> key) {
        display.showHistory(history, live.target().orElseThrow(), key);
        long startMillis = history.replay().metadata().startWallMillis();
        if (moment.isBefore(Instant.ofEpochMilli(startMillis).minusSeconds(1))) {
            display.showNotice(texts.text(
                    "past.later", Formats.dayAndTime(moment.toEpochMilli()), Formats.dayAndTime(startMillis)));
        }
    }

    /** Returns to live data, and abandons any earlier state that is being loaded. */
    public void returnToNow() {
        newestRequest++;
        isLoading = false;
        display.showLive(Optional.empty());
    }

    void showLinkCopied() {
        display.showNotice(texts.text("past.copied"));
    }
}
