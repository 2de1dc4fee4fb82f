package io.ticketing.app.ui.recordings;

import io.ticketing.app.past.PastRecordings;
import io.ticketing.app.past.PastReplay;
import io.ticketing.app.settings.ProfileLink;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Target;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** Takes a window back to a moment of its server's past, and to now again. On the JavaFX thread. */
public final class PastViewModel {
    private final Texts texts = Texts.beside(PastViewModel.class);
    private final Display display;
    private final Executor fx;
    private volatile ConsoleState live = ConsoleState.EMPTY;
    private int newestRequest;
    private boolean isLoading;
    private @Nullable Linked linked;

    /** The window that goes back. */
    public interface Display {
        /** Shows this past of the target in place of whatever it shows, and closes it in the end. */
        void showPast(PastReplay past, Target target, Optional<Key> key);

        /** Shows the present, with this key if there is one. */
        void showPresent(Optional<Key> key);

        /** Says a sentence once. */
        void say(String notice);
    }

    private record Linked(Target target, ProfileLink link) {}

    /** Knows of no server yet. */
    public PastViewModel(Display display, Executor fx) {
        this.display = display;
        this.fx = fx;
    }

    /** Takes the state of the present. */
    public void accept(ConsoleState state) {
        if (!state.target().equals(live.target())) {
            returnToNow();
        }
        live = state;
        Linked due = linked;
        if (due != null && state.link().isLive()) {
            linked = null;
            if (state.target()
                    .filter(target -> target.clients().equals(due.target().clients()))
                    .isPresent()) {
                display.showPresent(due.link().key());
                due.link().at().ifPresent(moment -> goTo(moment, due.link().key()));
            }
        }
    }

    /** Goes to the key and moment of a link once its server is connected. */
    public void follow(Target target, ProfileLink link) {
        linked = new Linked(target, link);
    }

    /** The state of the present; from any thread. */
    public ConsoleState live() {
        return live;
    }

    /** How far the past goes back; empty where none can be read now. */
    Optional<Duration> reach() {
        return live.nodes().all().stream()
                .filter(NodeState::offersPast)
                .map(node -> Duration.ofMillis(node.facts().figures().getHistoryMillis()))
                .max(Comparator.naturalOrder());
    }

    boolean isLoading() {
        return isLoading;
    }

    /** Does nothing while another moment is read. Where it fails, the key is shown as it is now, and a notice says why. */
    public void goTo(Instant moment, Optional<Key> key) {
        if (isLoading) {
            return;
        }
        int mine = ++newestRequest;
        isLoading = true;
        var _ = PastRecordings.replayAt(live, moment)
                .whenCompleteAsync(
                        (past, failure) -> {
                            if (mine != newestRequest) {
                                Optional.ofNullable(past).ifPresent(PastReplay::close);
                                return;
                            }
                            isLoading = false;
                            if (failure == null) {
                                show(past, moment, key);
                            } else {
                                display.showPresent(key);
                                display.say(texts.text("past.failed", Problem.from(failure)));
                            }
                        },
                        fx);
    }

    private void show(PastReplay past, Instant moment, Optional<Key> key) {
        display.showPast(past, live.target().orElseThrow(), key);
        long startMillis = past.replay().recorded().startWallMillis();
        if (moment.isBefore(Instant.ofEpochMilli(startMillis).minusSeconds(1))) {
            display.say(texts.text(
                    "past.later", Formats.dayAndTime(moment.toEpochMilli()), Formats.dayAndTime(startMillis)));
        }
    }

    /** Also gives up a moment that is being read. */
    public void returnToNow() {
        newestRequest++;
        isLoading = false;
        display.showPresent(Optional.empty());
    }

    void sayLinkCopied() {
        display.say(texts.text("past.copied"));
    }
}
