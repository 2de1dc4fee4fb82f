package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.ConsoleDialog;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.views.keys.KeyRow;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.console.views.keys.forcerelease.ForceReleaseDialog.Origin;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.InsightSource;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.platform.words.NaturalOrder;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.clients.ClientLocks;
import io.ticketing.app.operations.state.clients.HolderState;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/**
 * Opens the dialog that releases other clients' locks, only one at a time, and keeps it up to date. Work that
 * scans many keys runs on the worker thread. Use this class only on the JavaFX thread.
 */
public final class ForceReleaseController {
    private final Texts texts = Texts.forPackageOf(ForceReleaseController.class);
    private final KeysViewModel keys;
    private final Supplier<ConsoleState> state;
    private final Consumer<Intent> intents;
    private final Supplier<@Nullable Window> window;
    private final NameLookup lookup;
    private final InsightSource insights;
    private @Nullable ForceReleaseDialog dialog;
    private Optional<Target> dialogTarget = Optional.empty();

    /** The locks that a dialog lists, and those that it only offers to add. */
    private record Choice(List<SeenLock> locks, List<SeenLock> probable) {
        static Choice of(ClientLocks held) {
            return new Choice(SeenLock.allOf(held.sure().stream()), SeenLock.allOf(held.probable().stream()));
        }

        static Choice widened(List<SeenLock> locks, List<SeenLock> probable) {
            return new Choice(
                    Stream.concat(locks.stream(), probable.stream())
                            .sorted(Comparator.comparing(SeenLock::key, NaturalOrder.KEYS))
                            .toList(),
                    List.of());
        }
    }

    public ForceReleaseController(
            KeysViewModel keys,
            Supplier<ConsoleState> state,
            Consumer<Intent> intents,
            Supplier<@Nullable Window> window,
            NameLookup lookup,
            InsightSource insights) {
        this.insights = insights;
        this.keys = keys;
        this.state = state;
        this.intents = intents;
        this.window = window;
        this.lookup = lookup;
    }

    /**
     * Opens the force-release dialog for one key. The dialog releases only the token that holds the key in
     * {@code seen}.
     */
    public void askAbout(ReportedKey seen) {
        SeenLock.of(seen).ifPresent(lock -> askAtOnce(lock, Origin.SEEN));
    }

    /**
     * Opens the force-release dialog for several keys. The dialog releases only the tokens that hold the keys in
     * {@code seen}. The stream is consumed on the worker thread.
     */
    public void askAboutAll(Stream<ReportedKey> seen) {
        prepare(_ -> new Choice(SeenLock.allOf(seen), List.of()), Origin.SEEN);
    }

    /** Opens the dialog for the sure locks. It offers to add the probable ones. */
    public void askAboutLocks(ClientLocks seen) {
        prepare(_ -> Choice.of(seen), Origin.SEEN);
    }

    /** Opens the dialog for the keys of the client that holds the given key, as {@link #askAboutLocks} does. */
    public void askAboutClientOf(ReportedKey seen) {
        ObservedHolder then = seen.holder();
        if (then != null) {
            SeenLock lock = SeenLock.of(seen).orElseThrow();
            // The holder's connection may have closed since the key was seen.
            prepare(
                    now -> Choice.of(
                            now.heldBy(lock.holderIn(now.state(lock.key())).orElse(then))),
                    Origin.SEEN);
        }
    }

    /**
     * Opens the dialog for the keys that other clients hold on a host. It lists those whose holders are least likely alive,
     * and only offers to add the others, because a restarted process may be working under them.
     */
    public void askAboutHost(Subject.OfAddress host) {
        prepare(
                now -> {
                    List<ReportedKey> all = now.states()
                            .filter(key -> host.holds(key) && !now.isOurs(key))
                            .sorted(Comparator.comparing(ReportedKey::key, NaturalOrder.KEYS))
                            .toList();
                    HolderStates holders = HolderStates.among(all::stream);
                    Function<ReportedKey, HolderState> stateOf =
                            key -> holders.of(Objects.requireNonNull(key.holder()));
                    HolderState deadest = all.stream()
                            .map(stateOf)
                            .max(Comparator.naturalOrder())
                            .orElse(HolderState.GONE);
                    Predicate<ReportedKey> isListed =
                            key -> stateOf.apply(key) == deadest || deadest == HolderState.CONNECTED_ELSEWHERE;
                    return Choice.of(new ClientLocks(
                            all.stream().filter(isListed).toList(),
                            all.stream().filter(isListed.negate()).toList()));
                },
                Origin.HOST);
    }

    /** Returns the menu label for {@link #askAboutClientOf}. */
    public String clientActionTitle() {
        return texts.text("client.action");
    }

    /** Opens the dialog for a key and a token that the operator typed. */
    public void askAboutTyped(Key key, long fencingToken) {
        SeenLock typed = new SeenLock(key, fencingToken);
        Optional<ReportedKey> seen = keys.row(key).map(KeyRow::state);
        if (state.get().link().isLive() && typed.holderIn(seen).isPresent()) {
            askAbout(seen.orElseThrow());
        } else {
            askAtOnce(typed, Origin.TYPED);
        }
    }

    /** Opens the dialog without waiting for a scan of all keys, so that the next keystrokes already go to it. */
    private void askAtOnce(SeenLock lock, Origin origin) {
        List<ListedLock> rows = List.of(ListedLock.unread(lock));
        HolderStates unscanned = HolderStates.among(Stream::empty);
        context()
                .ifPresent(context -> open(context.read(rows, keys.liveKeys(), unscanned), List.of(), origin, context));
    }

    private void prepare(Function<LiveKeys, Choice> choice, Origin origin) {
        context()
                .ifPresent(context -> keys.examine(now -> {
                    Runnable opening = opening(choice.apply(now), now, origin, context);
                    return () -> {
                        // In the meantime, the user may have switched servers or opened another dialog.
                        if (context().map(ReleaseContext::server).equals(Optional.of(context.server()))) {
                            opening.run();
                        }
                    };
                }));
    }

    /**
     * Builds the list of locks on the worker thread. Returns a task for the JavaFX thread that opens the dialog or, if
     * there are no locks or too many, shows an error.
     */
    private Runnable opening(Choice choice, LiveKeys now, Origin origin, ReleaseContext context) {
        List<SeenLock> locks = choice.locks();
        Optional<Problem> tooMany = ForceReleaseRequest.checkLimit(locks.size());
        if (tooMany.isPresent()) {
            return () -> refuse(Texts.localized(tooMany.get()));
        }
        if (locks.isEmpty()) {
            return () -> refuse(texts.text(state.get().link().isLive() ? "gone" : "stale", locks.size()));
        }
        ReleaseList list =
                context.read(locks.stream().map(ListedLock::unread).toList(), now, HolderStates.among(now::states));
        return () -> open(list, choice.probable(), origin, context);
    }

    private void refuse(String why) {
        dialog = null;
        ConsoleDialog message = new ConsoleDialog(window.get(), "force-refused", texts.text("title"));
        Label text = Labels.note("force-refusal");
        text.setText(why);
        message.setContent(420, text);
        message.addClose();
        message.show();
    }

    /** Returns the context for a new dialog, or empty if no server is selected or a dialog is already open. */
    private Optional<ReleaseContext> context() {
        return openDialog().isPresent()
                ? Optional.empty()
                : state.get()
                        .target()
                        .map(server -> new ReleaseContext(server, keys, lookup, insights, intents, window.get()));
    }

    private Optional<ForceReleaseDialog> openDialog() {
        return Optional.ofNullable(dialog).filter(known -> known.question().isShowing());
    }

    private void open(ReleaseList list, List<SeenLock> probable, Origin origin, ReleaseContext context) {
        ForceReleaseDialog next = new ForceReleaseDialog(list, origin, context);
        if (!probable.isEmpty()) {
            next.offerProbable(probable, () -> prepare(_ -> Choice.widened(list.locks(), probable), Origin.PROBABLE));
        } else if (list.isSingle()) {
            next.offerClient(holder -> prepare(now -> Choice.of(now.heldBy(holder)), Origin.SEEN));
        }
        if (dialog != null) {
            next.question().continueFrom(dialog.question());
        }
        dialog = next;
        dialogTarget = state.get().target();
        next.update(state.get());
        next.show();
        keys.examine(next::examineKeys);
    }

    /**
     * Updates the open dialog. The dialog closes if another server is shown, because its locks belong to the previous
     * server.
     */
    public void refresh() {
        if (!state.get().target().equals(dialogTarget)) {
            close();
        }
        openDialog().ifPresent(open -> {
            open.update(state.get());
            keys.examineThrottled(open::examineKeys);
        });
    }

    /** Closes the open dialog without releasing any more locks. */
    public void close() {
        openDialog().ifPresent(open -> open.question().close());
        dialog = null;
    }
}
