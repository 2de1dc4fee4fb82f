package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.action.story.RequestStatusFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.clients.ClientLocks;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;

/**
 * Shows exact pairs of key and token, follows their holders, and asks once whether to release them. For several locks,
 * it then shows the outcome of each.
 */
final class ForceReleaseDialog {
    /** Where the tokens come from. */
    enum Origin {
        /** The console has seen the tokens, so they can be trusted only while its data is live. */
        SEEN,
        /** As {@link #SEEN}, but the operator has added locks that only probably belong to the client. */
        PROBABLE,
        /** As {@link #SEEN}, but the locks are those of a host, which may have several processes. */
        HOST,
        /** The operator typed a token, and the console saw no holder with it. */
        TYPED
    }

    private final Texts texts = Texts.forPackageOf(ForceReleaseDialog.class);
    private final Label sentence = Labels.note("force-sentence");
    private final Label holders = Labels.note("force-holder");
    private final Label activity = Labels.note("force-activity");
    private final Label doubt = Labels.note("force-probable");
    private final Label standingLine = Labels.note("force-standing", "problem", "force-standing");
    private final Label handWarning = warningLine("force-hand-warning");
    private final Label useWarning = warningLine("force-use-warning");
    private final Label warning = warningLine("force-warning");
    private final ReleaseContext context;
    private final Origin origin;
    private final ReleaseListFormatter formatter;
    private final ReleaseConfirmation confirmation;
    private final BatchOutcome outcome;
    private final LockDisplay display;
    private volatile ReleaseList list;
    private boolean isLinkLive;
    private boolean isReadOnly;
    private Optional<Button> addProbable = Optional.empty();
    private Optional<Button> wholeClient = Optional.empty();

    ForceReleaseDialog(ReleaseList list, Origin origin, ReleaseContext context) {
        this.list = list;
        this.origin = origin;
        this.context = context;
        this.formatter = new ReleaseListFormatter(context);
        this.confirmation = new ReleaseConfirmation(list.locks(), context, this::release);
        this.outcome = new BatchOutcome(list.first().lock().key());
        this.display =
                list.isSingle() ? new LockFacts(list.first().lock(), context) : new LockTable(list, outcome, context);
        doubt.setText(origin == Origin.PROBABLE ? texts.text("probable.added") : "");
    }

    private static Label warningLine(String id) {
        Label line = Labels.note(id, "warning-line");
        line.visibleProperty().bind(line.textProperty().isNotEmpty());
        line.setGraphic(Icons.of(MaterialDesignA.ALERT, "waiting-icon"));
        return line;
    }

    /** Names the locks that were left out because they only probably belong to the client, with a button that adds them. */
    void offerProbable(List<SeenLock> probable, Runnable askAgain) {
        doubt.setText(texts.text(
                origin == Origin.HOST ? "probable.host" : "probable.left",
                probable.size(),
                SeenLock.firstKeysOf(probable)));
        addProbable = Optional.of(
                confirmation.addButton("force-add-probable", texts.text("probable.add", probable.size()), askAgain));
    }

    /** Adds a button that leads to all locks of the holder's client. It appears if the client has further locks. */
    void offerClient(Consumer<ObservedHolder> askAgain) {
        Button button = confirmation.addButton(
                "force-client",
                texts.text("client.all", ForceReleaseRequest.MAX_LOCKS),
                () -> list.first().lastHolder().ifPresent(askAgain));
        button.setVisible(false);
        wholeClient = Optional.of(button);
    }

    ReleaseConfirmation question() {
        return confirmation;
    }

    void show() {
        VBox.setVgrow(display.node(), Priority.ALWAYS);
        confirmation.show(
                display.width(),
                List.of(sentence, display.node()),
                List.of(holders, activity, doubt, standingLine, handWarning, useWarning, warning));
    }

    private void release(ForceReleaseRequest request) {
        if (list.isSingle()) {
            // The console reports the outcome of a single request in a notice.
            confirmation.close();
        } else {
            outcome.start();
            confirmation.stopAsking();
            addProbable.ifPresent(button -> button.setVisible(false));
            render();
        }
        context.intents().accept(new Intent.ForceRelease(request));
    }

    /** Updates the dialog from the console's newest state. It is called many times per second and must be cheap. */
    void update(ConsoleState state) {
        isLinkLive = state.link().isLive();
        isReadOnly = state.safeguards().readOnly();
        confirmation.setProduction(state.safeguards().production());
        outcome.update(state);
        render();
    }

    /** Examines all keys on the worker thread. Returns a task that shows the result on the JavaFX thread. */
    Runnable examineKeys(LiveKeys keys) {
        ReleaseList next = context.read(list.rows(), keys, HolderStates.among(keys::states));
        Optional<ClientLocks> ofClient =
                next.first().lastHolder().filter(_ -> next.isSingle()).map(keys::heldBy);
        long locksOfClient = ofClient.stream()
                .flatMap(held -> Stream.concat(held.sure().stream(), held.probable().stream()))
                .filter(key -> key.key().equals(key.grantedKeys().first()))
                .count();
        boolean areAllSure = ofClient.filter(held -> held.probable().isEmpty()).isPresent();
        return () -> {
            list = next;
            wholeClient.ifPresent(button -> {
                button.setText(areAllSure ? texts.text("client.all", locksOfClient) : texts.text("client.more"));
                button.setVisible(locksOfClient > 1 && standing() != Standing.BLIND);
            });
            render();
        };
    }

    private void render() {
        if (list.isSingle()) {
            // One lookup is cheap, and scans of a large table are too rare to notice a new holder in time.
            list = context.read(list.rows(), context.keys().liveKeys(), list.states());
        }
        Standing standing = standing();
        outcome.status().ifPresentOrElse(this::showOutcome, () -> ask(standing));
        display.show(list, standing);
    }

    private Standing standing() {
        boolean isTyped = origin == Origin.TYPED;
        boolean mayBeUnseen = isTyped
                && list.first().now().map(ReportedKey::holder).isEmpty()
                && (!context.keys().areAllKeysKnown()
                        || context.keys().state().nodes().isRelay());
        return Standing.of(list, isTyped, isLinkLive && !mayBeUnseen);
    }

    private void ask(Standing standing) {
        sentence.setText(formatter.question(list));
        holders.setText(standing == Standing.HELD ? formatter.holders(list) : "");
        activity.setText(standing == Standing.HELD && !list.isSingle() ? formatter.activity(list.stakes()) : "");
        standingLine.setText(isReadOnly ? texts.text("readonly") : formatter.standing(list, standing));
        handWarning.setText(formatter.handWarning(list));
        useWarning.setText(formatter.useWarnings(list));
        warning.setText(formatter.warning(list, standing));
        confirmation.offerPlainRelease(
                standing.isLive() && !isReadOnly ? list.stakes().own() : List.of(),
                list.stakes().waitersOfOwn());
        confirmation.setPossible(!isReadOnly && standing.allowsRelease());
    }

    private void showOutcome(RequestStatus status) {
        sentence.setText(new RequestStatusFormatter(context.lookup()).of(status));
        holders.setText(texts.text("list.audited", ReleaseListFormatter.nameOf(context.server())));
        List.of(activity, standingLine, handWarning).forEach(note -> note.setText(""));
        if (origin == Origin.PROBABLE) {
            doubt.setText("");
        }
    }
}
