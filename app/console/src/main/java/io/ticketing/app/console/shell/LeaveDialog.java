package io.ticketing.app.console.shell;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.story.RequestStatusFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameTable;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.protocol.KeyText;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.stage.Window;

/**
 * Asks what is to become of the operator's locks and waits before the console leaves their server. If the locks are to
 * be released, it leaves only once they are. Use it only on the JavaFX thread.
 */
final class LeaveDialog {
    private static final double WIDTH = 520;
    private static final int MAX_NAMED = 5;

    private final Texts texts = Texts.forPackageOf(LeaveDialog.class);
    private final Label locksText = Labels.note("leave-locks");
    private final Label waitsText = Labels.note("leave-waits");
    private final Label progress = Labels.note("leave-progress");
    private final Supplier<ClockMapping> clock;
    private final Consumer<Intent> intents;
    private final Runnable leave;
    private final ConsoleDialog dialog;
    private final Button stay;
    private final boolean offersRelease;
    /** The ids of the acquires whose locks this dialog has tried to release. */
    private final Set<Long> released = new HashSet<>();

    private ConsoleState state;
    /** While the locks are being released: the id of the newest request before that began. */
    private OptionalLong releasingAfterId = OptionalLong.empty();

    LeaveDialog(
            Window owner, ConsoleState first, Supplier<ClockMapping> clock, Consumer<Intent> intents, Runnable leave) {
        this.state = first;
        this.clock = clock;
        this.intents = intents;
        this.leave = leave;
        offersRelease = !locks().isEmpty();
        dialog = new ConsoleDialog(
                owner, "leave-dialog", texts.text(offersRelease ? "leave.title.locks" : "leave.title", locks().size()));
        dialog.setContent(WIDTH, locksText, waitsText, progress);
        if (offersRelease) {
            dialog.addConfirmation("leave-confirm", texts.text("leave.unreleased"), this::leave);
            dialog.addConfirmation("leave-release", texts.text("leave.release"), this::releaseAll);
        } else {
            // A wait may be granted while the question is open, and its lock must not be left behind.
            dialog.addConfirmation("leave-confirm", texts.text("leave.confirm"), this::releaseAll);
        }
        stay = dialog.addCancel("leave-stay", texts.text(offersRelease ? "leave.cancel" : "leave.stay"));
        describe();
    }

    private List<RequestEntry> locks() {
        long nowNanos = clock.get().nowNanos();
        return state.requests().stream()
                .filter(entry -> entry.isHeldAt(nowNanos))
                .toList();
    }

    private List<RequestEntry> waits() {
        return state.requests().stream().filter(RequestEntry::isWaiting).toList();
    }

    private void describe() {
        List<RequestEntry> locks = locks();
        String keys = locks.reversed().stream()
                .limit(MAX_NAMED)
                .map(lock -> KeyText.escaped(lock.key()))
                .collect(Collectors.joining(", ", "", locks.size() > MAX_NAMED ? ", …" : ""));
        long lastEndNanos = locks.stream()
                .mapToLong(lock -> lock.lock().orElseThrow().leaseEndNanos())
                .max()
                .orElse(0);
        ClockMapping now = clock.get();
        locksText.setText(
                locks.isEmpty()
                        ? ""
                        : texts.text(
                                offersRelease ? "leave.locks" : "leave.granted",
                                keys,
                                locks.size(),
                                Formats.moment(now.wallMillisAt(lastEndNanos), now.nowWallMillis())));
        waitsText.setText(waits().isEmpty() ? "" : texts.text("leave.text", waits().size()));
    }

    private void releaseAll() {
        if (releasingAfterId.isEmpty()) {
            releasingAfterId = OptionalLong.of(
                    state.requests().stream().mapToLong(RequestEntry::id).max().orElse(0));
            released.clear();
            progress.setText(texts.text("leave.releasing"));
            update(state);
        }
    }

    void update(ConsoleState next) {
        state = next;
        releasingAfterId.ifPresentOrElse(this::release, this::describe);
        if (dialog.isShowing()) {
            dialog.growToFit();
        }
    }

    /** Ends the waits first, because a release could otherwise pass a key to one of them. */
    private void release(long afterId) {
        List<RequestEntry> locks = locks();
        Optional<RequestEntry> failed = state.requests().stream()
                .filter(entry -> entry.id() > afterId && !entry.isAcquire() && !entry.isRunning())
                .filter(release -> locks.stream().anyMatch(lock -> lock.isGrantOf(release.fencingToken())))
                .findFirst();
        if (!waits().isEmpty()) {
            waits().forEach(wait -> intents.accept(new Intent.CancelAcquire(wait.id())));
        } else if (locks.isEmpty()) {
            leave();
        } else if (failed.isPresent()) {
            releasingAfterId = OptionalLong.empty();
            progress.setText(texts.text(
                    "leave.failed",
                    locks.size(),
                    KeyText.escaped(failed.get().key()),
                    new RequestStatusFormatter(NameTable.EMPTY).of(failed.get().status())));
            describe();
        } else {
            locks.stream()
                    .filter(lock -> released.add(lock.id()))
                    .forEach(lock -> intents.accept(new Intent.Release(lock.key(), lock.fencingToken())));
        }
    }

    private void leave() {
        close();
        leave.run();
    }

    void show() {
        dialog.show(stay);
    }

    boolean isShowing() {
        return dialog.isShowing();
    }

    void close() {
        dialog.close();
    }
}
