package io.ticketing.app.ui.shell;

import io.ticketing.app.desktop.DesktopNotifier;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.state.ConsoleState;
import io.ticketing.app.state.LeaderChange;
import io.ticketing.app.state.Link;
import io.ticketing.app.state.NodeState;
import io.ticketing.app.state.Nodes;
import io.ticketing.app.state.RequestEntry;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.kit.Clipboards;
import io.ticketing.app.ui.requests.RequestStatusFormatter;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.stage.Window;
import javafx.util.Duration;
import org.controlsfx.control.Notifications;
import org.controlsfx.control.action.Action;
import org.jspecify.annotations.Nullable;

/**
 * Shows pop-up notices. Repeated notices are suppressed for a while, and notices appear at the bottom left, where they
 * do not cover the details pane.
 */
final class Notices {
    private static final long QUIET_NANOS = 10_000_000_000L;
    /**
     * The maximum time for which the notice about a finished request waits for details, such as the next holder. A
     * reply often arrives just before the state and the events that show its consequences.
     */
    private static final long MAX_REQUEST_DELAY_NANOS = 1_000_000_000L;

    private final Texts texts = Texts.forPackageOf(Notices.class);
    private final RequestStatusFormatter formatter;
    private final LongSupplier nanoTime;
    private final BooleanSupplier isMotionReduced;
    private final UnanimatedNotice unanimatedNotice = new UnanimatedNotice();
    private final Map<String, Long> recentlyShown = new HashMap<>();
    private final Map<Long, Long> heldBack = new HashMap<>();
    private final ConnectionLosses losses = new ConnectionLosses();
    private @Nullable Window owner;
    private DesktopNotifier desktop = DesktopNotifier.NONE;
    private ConsoleState before = ConsoleState.EMPTY;

    /**
     * Creates the notices.
     *
     * @param isMotionReduced returns whether animations are turned off
     */
    Notices(LongSupplier nanoTime, NameLookup lookup, BooleanSupplier isMotionReduced) {
        this.formatter = new RequestStatusFormatter(lookup);
        this.nanoTime = nanoTime;
        this.isMotionReduced = isMotionReduced;
    }

    void owner(Window window) {
        owner = window;
    }

    void useDesktop(DesktopNotifier notifier) {
        desktop = notifier;
    }

    void accept(Frame frame) {
        ConsoleState now = frame.state();
        refusalNotice(before.link(), now.link());
        clusterNotices(before.nodes(), now.nodes());
        now.requests().forEach(entry -> requestNotice(before.requests(), entry));
        before = now;
        losses.update(now, nanoTime.getAsLong());
        tick(nanoTime.getAsLong());
    }

    /**
     * Shows the connection losses that are due, and the delayed request notices whose details have arrived or timed
     * out.
     */
    void tick(long nowNanos) {
        losses.due(nowNanos).forEach(loss -> show(describe(loss)));
        if (heldBack.isEmpty()) {
            return;
        }
        before.requests().stream()
                .filter(entry -> isReadyToShow(entry, nowNanos))
                .forEach(entry -> {
                    heldBack.remove(entry.id());
                    show(texts.text("notice.request", formatter.subjectOf(entry), formatter.of(entry.status())));
                });
    }

    private boolean isReadyToShow(RequestEntry entry, long nowNanos) {
        Long until = heldBack.get(entry.id());
        return until != null && (!entry.status().isIncomplete() || nowNanos - until >= 0);
    }

    private void refusalNotice(Link was, Link is) {
        if (is instanceof Link.Refused refused && !(was instanceof Link.Refused)) {
            show(texts.text("notice.link.refused", refused.problem()));
        }
    }

    private String describe(ConnectionLosses.Loss loss) {
        return switch (loss) {
            case ConnectionLosses.Loss.LinkLost lost -> texts.text("notice.link.lost", lost.reason());
            case ConnectionLosses.Loss.NoLeader none ->
                texts.text("notice.leaderless", none.why().problem());
            case ConnectionLosses.Loss.NodeLost lost -> texts.text("notice.node.lost", lost.name(), lost.reason());
        };
    }

    private void clusterNotices(Nodes was, Nodes is) {
        is.leadership().changes().stream()
                .limit(1)
                .filter(change ->
                        !change.isFirst() && !was.leadership().changes().contains(change))
                .forEach(this::showLeaderChange);
        is.divergences()
                .firstUnacknowledged()
                .filter(found -> !was.divergences().all().contains(found))
                .ifPresent(found -> show(
                        texts.text("notice.differ", NodeState.nameOf(found.one()), NodeState.nameOf(found.other()))));
    }

    private void showLeaderChange(LeaderChange change) {
        show(texts.text(
                "notice.leader",
                NodeState.nameOf(change.to()),
                Formats.unsigned(change.term()),
                Formats.seconds(change.leaderlessNanos())));
    }

    private void requestNotice(List<RequestEntry> earlier, RequestEntry entry) {
        boolean wasRunning = earlier.stream().anyMatch(known -> known.id() == entry.id() && known.isRunning());
        if (wasRunning && !entry.isRunning()) {
            heldBack.put(entry.id(), nanoTime.getAsLong() + MAX_REQUEST_DELAY_NANOS);
        }
    }

    void show(String text) {
        Window over = owner;
        if (!shouldShow(text) || over == null) {
            return;
        }
        if (isMotionReduced.getAsBoolean()) {
            unanimatedNotice.show(over, text, Optional.empty(), Duration.seconds(6));
        } else {
            notice(text).hideAfter(Duration.seconds(6)).show();
        }
    }

    /** Shows a notice in the window if it has the focus, and otherwise as a desktop notification. */
    void showInWindowOrOnDesktop(String text) {
        Window over = owner;
        if (over == null || over.isFocused()) {
            show(text);
        } else {
            String title = before.target().map(Target::name).orElseGet(() -> texts.text("notice.title"));
            desktop.show(title, text, () -> show(text));
        }
    }

    /** Shows an error notice that stays long enough for the user to copy the details. */
    void showError(String text, String details) {
        Window over = owner;
        if (!shouldShow(text) || over == null) {
            return;
        }
        Action copy = new Action(texts.text("notice.error.copy"), _ -> Clipboards.copy(details));
        if (isMotionReduced.getAsBoolean()) {
            unanimatedNotice.show(over, text, Optional.of(copy), Duration.seconds(60));
        } else {
            notice(text).hideAfter(Duration.seconds(60)).action(copy).show();
        }
    }

    private boolean shouldShow(String text) {
        long now = nanoTime.getAsLong();
        recentlyShown.values().removeIf(at -> now - at > QUIET_NANOS);
        return owner != null && owner.isShowing() && recentlyShown.put(text, now) == null;
    }

    private Notifications notice(String text) {
        Label words = new Label(text) {
            // Computes the height for the wrapped text. Notices are stacked by their height without a width, so a
            // multi-line notice would otherwise cover its neighbor.
            @Override
            protected double computePrefHeight(double width) {
                return super.computePrefHeight(getMaxWidth());
            }
        };
        return Notifications.create().owner(owner).position(Pos.BOTTOM_LEFT).graphic(words);
    }
}
