package io.ticketing.app.console.shell;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.status.LinkFormatter;
import io.ticketing.app.console.status.NoticeLog;
import io.ticketing.app.console.status.Notifier;
import io.ticketing.app.operations.action.story.RequestStatusFormatter;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.platform.desktop.DesktopNotifier;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.LeaderChange;
import io.ticketing.app.operations.state.Link;
import io.ticketing.app.operations.state.MissingLeader;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/** Decides which changes of the connection, the cluster and the user's requests deserve a notice, and words it. */
final class Notices implements Notifier {
    /**
     * The maximum time for which the notice about a finished request waits for details, such as the next holder. A
     * reply often arrives just before the state and the events that show its consequences.
     */
    private static final long MAX_REQUEST_DELAY_NANOS = 1_000_000_000L;

    private static final long LONG_WAIT_NANOS = 5_000_000_000L;

    private final Texts texts = Texts.forPackageOf(Notices.class);
    private final RequestStatusFormatter formatter;
    private final LongSupplier nanoTime;
    private final NoticeLog log;
    private final Supplier<Map<HostPort, Problem>> exitReasons;
    private final Map<Long, Long> heldBack = new HashMap<>();
    private final ConnectionLosses losses = new ConnectionLosses();
    private @Nullable Window owner;
    private DesktopNotifier desktop = DesktopNotifier.NONE;
    private ConsoleState before = ConsoleState.EMPTY;

    /** Whether a notice has said that the data may be out of date, and none has taken that back. */
    private boolean owesRecovery;

    Notices(LongSupplier nanoTime, NameLookup lookup, NoticeLog log, Supplier<Map<HostPort, Problem>> exitReasons) {
        this.formatter = new RequestStatusFormatter(lookup);
        this.nanoTime = nanoTime;
        this.log = log;
        this.exitReasons = exitReasons;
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
        recoveryNotice(now);
        before = now;
        losses.update(now, nanoTime.getAsLong());
        tick(nanoTime.getAsLong());
    }

    /**
     * Shows the connection losses that are due, and the delayed request notices whose details have arrived or timed
     * out.
     */
    void tick(long nowNanos) {
        for (ConnectionLosses.Loss loss : losses.due(nowNanos)) {
            if (loss instanceof ConnectionLosses.Loss.NodeLost) {
                warn(describe(loss));
            } else {
                // The top bar says this for as long as it lasts.
                list(severityOf(loss), describe(loss));
                owesRecovery = true;
            }
        }
        if (heldBack.isEmpty()) {
            return;
        }
        before.requests().stream()
                .filter(entry -> isReadyToShow(entry, nowNanos))
                .forEach(entry -> {
                    heldBack.remove(entry.id());
                    showOutcome(entry);
                });
    }

    private boolean isReadyToShow(RequestEntry entry, long nowNanos) {
        Long until = heldBack.get(entry.id());
        return until != null && (!entry.status().isIncomplete() || nowNanos - until >= 0);
    }

    private void recoveryNotice(ConsoleState now) {
        owesRecovery &= now.target().equals(before.target())
                && now.nodes().otherServer().isEmpty();
        if (owesRecovery && now.link().isLive()) {
            owesRecovery = false;
            inform(texts.text("notice.link.back"));
        }
    }

    private void refusalNotice(Link was, Link is) {
        if (is instanceof Link.Refused refused && !(was instanceof Link.Refused)) {
            warn(texts.text("notice.link.refused", refused.problem()));
        }
    }

    /** Only a lost majority shows that no client is served. Any other loss may be this console's alone. */
    private static Severity severityOf(ConnectionLosses.Loss loss) {
        return loss instanceof ConnectionLosses.Loss.NoLeader(MissingLeader.NoMajority _)
                ? Severity.CRITICAL
                : Severity.WARNING;
    }

    private String describe(ConnectionLosses.Loss loss) {
        return switch (loss) {
            case ConnectionLosses.Loss.Silence _ -> texts.text("notice.link.silent");
            case ConnectionLosses.Loss.LinkLost lost -> texts.text("notice.link.lost", lost.reason());
            case ConnectionLosses.Loss.NoLeader none ->
                texts.text("notice.leaderless", none.why().problem());
            case ConnectionLosses.Loss.NodeLost lost -> describeNode(lost);
        };
    }

    /** For a node of the local cluster, the console may know more than that the connection is lost. */
    private String describeNode(ConnectionLosses.Loss.NodeLost lost) {
        Problem exitReason = exitReasons.get().get(lost.id());
        return exitReason == null
                ? texts.text("notice.node.lost", lost.name(), lost.reason())
                : texts.text("notice.node.exited", lost.name(), exitReason);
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
                        Severity.CRITICAL,
                        texts.text("notice.differ", NodeState.nameOf(found.one()), NodeState.nameOf(found.other()))));
    }

    private void showLeaderChange(LeaderChange change) {
        owesRecovery = false;
        inform(texts.text(
                change.hasTerm() ? "notice.leader" : "notice.leader.relay",
                NodeState.nameOf(change.to()),
                Formats.unsigned(change.term())));
    }

    private void requestNotice(List<RequestEntry> earlier, RequestEntry entry) {
        if (!entry.isRunning()
                && deservesNotice(entry)
                && earlier.stream().noneMatch(known -> known.id() == entry.id() && !known.isRunning())) {
            heldBack.put(entry.id(), nanoTime.getAsLong() + MAX_REQUEST_DELAY_NANOS);
        }
    }

    /** The bar is enough for what happens at once and as the operator expects: a grant, a release or a cancellation. */
    private static boolean deservesNotice(RequestEntry entry) {
        if (entry.isForced()) {
            return true;
        }
        if (entry.status() instanceof RequestStatus.Left
                || entry.origin().isRecalled()
                || entry.origin().isByActor()) {
            return false;
        }
        boolean hasRow = entry.isAcquire() || entry.origin().firstId() != entry.id();
        return !hasRow || entry.status().isFailure() || isWithdrawnKeep(entry) || endsLongWait(entry);
    }

    private static boolean isWithdrawnKeep(RequestEntry entry) {
        return entry.origin().isHandover() && entry.status() instanceof RequestStatus.Cancelled;
    }

    /** The operator may have turned to something else meanwhile, and the lease of a grant is already running. */
    private static boolean endsLongWait(RequestEntry entry) {
        return entry.isAcquire()
                && !(entry.status() instanceof RequestStatus.Cancelled)
                && entry.endedNanos() - entry.startedNanos() >= LONG_WAIT_NANOS;
    }

    private void showOutcome(RequestEntry entry) {
        boolean isUnkept = isWithdrawnKeep(entry);
        String text = isUnkept
                ? texts.text("notice.unkept", formatter.subjectOf(entry))
                : texts.text("notice.request", formatter.subjectOf(entry), formatter.of(entry.status()));
        show(isUnkept || entry.status().isFailure() ? Severity.WARNING : Severity.NOTICE, text);
        if (endsLongWait(entry)) {
            showOnDesktopIfAway(text);
        }
    }

    @Override
    public void show(Severity severity, String text) {
        logs().forEach(each -> each.add(severity, text));
    }

    /** Only lists what this window shows anyway. An earlier moment that has taken its place does not show it, and so is told. */
    void list(Severity severity, String text) {
        log.addToList(severity, text);
        logs().skip(1).forEach(other -> other.add(severity, text));
    }

    /** Shows a notice about an unexpected error, with details that the user can copy. */
    void showError(String text, String details) {
        logs().forEach(each -> each.addError(text, details));
    }

    /** Returns this window's log, and that of the earlier moment which has taken its place on the stage, if any. */
    private Stream<NoticeLog> logs() {
        Stream<NoticeLog> onStage = owner != null && owner.getScene().getRoot() instanceof ConsoleWindow shown
                ? Stream.of(shown.noticeLog())
                : Stream.empty();
        return Stream.concat(Stream.of(log), onStage).distinct();
    }

    /** Shows a notice in the window if it has the focus, and otherwise as a desktop notification. */
    void showInWindowOrOnDesktop(Severity severity, String text) {
        if (isInFront()) {
            show(severity, text);
        } else {
            desktop.show(title(), text, () -> show(severity, text));
        }
    }

    void showAlsoOnDesktop(Severity severity, String text) {
        show(severity, text);
        showOnDesktopIfAway(text);
    }

    /** Repeats something that the window shows anyway as a desktop notification, unless the window has the focus. */
    void showOnDesktopIfAway(String text) {
        if (!isInFront()) {
            desktop.show(title(), text, () -> {});
        }
    }

    boolean isInFront() {
        return owner == null || (owner.isFocused() && !(owner instanceof Stage stage && stage.isIconified()));
    }

    private String title() {
        return before.target().map(new LinkFormatter()::name).orElseGet(() -> texts.text("notice.title"));
    }
}
