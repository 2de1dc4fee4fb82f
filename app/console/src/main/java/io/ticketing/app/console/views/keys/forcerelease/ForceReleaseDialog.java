package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.NamedValue;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.console.views.keys.LiveKeys;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.release.ForceReleaseRequest;
import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.clients.ClientLocks;
import io.ticketing.app.operations.state.clients.HolderState;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;

/**
 * Shows the facts about one lock, and asks whether to release it. While it is open, it follows the key and warns
 * if the holder changes.
 */
final class ForceReleaseDialog implements LiveReleaseDialog {
    private static final double TEXT_WIDTH = 560;
    private static final double CONTACT_WIDTH = 340;

    private final Texts texts = Texts.forPackageOf(ForceReleaseDialog.class);
    private final Label sentence = Labels.note("force-sentence");
    private final Label holder = Labels.note("force-holder");
    private final Label warning = Labels.note("force-standing", "problem", "force-standing");
    private final Label next = Labels.note("force-next");
    private final NamedValue nextRow = new NamedValue(texts.text("next"), next);
    private final HoldFactsPane hold = new HoldFactsPane();
    private final ReleaseConfirmation confirmation;
    private final Button wholeClient;
    private final ReleaseContext context;
    private final ForceReleaseModel opened;
    private final String address;
    private ForceReleaseModel model;
    private HolderState holderState;

    /** Whether the lock was granted to this console. That stays true when the lock ends. */
    private boolean isOwn;

    /**
     * Creates the dialog.
     *
     * @param askForClient opens the dialog for all locks of the same client
     */
    ForceReleaseDialog(ForceReleaseModel opened, ReleaseContext context, Runnable askForClient) {
        this.opened = opened;
        this.model = opened;
        this.context = context;
        this.address = opened.seen().address();
        this.holderState = HolderStates.among(Stream::empty).of(opened.seen());
        this.confirmation = new ReleaseConfirmation(List.of(opened.lock()), context, this::release);
        this.wholeClient = confirmation.addButton(
                "force-client", texts.text("client.all", ForceReleaseRequest.MAX_LOCKS), askForClient);
        wholeClient.setVisible(false);
    }

    private void release(ForceReleaseRequest request) {
        confirmation.close();
        context.intents().accept(new Intent.ForceRelease(request));
    }

    @Override
    public ReleaseConfirmation question() {
        return confirmation;
    }

    @Override
    public void show() {

        sentence.setText(texts.text("sentence", ReleaseConfirmation.nameOf(context.server())));
        render();
        confirmation.show(TEXT_WIDTH, List.of(sentence, facts()), holder, warning);
    }

    private Node facts() {
        Label others = Labels.paragraph(
                opened.lock().otherKeys().stream().map(KeyText::escaped).collect(Collectors.joining(", ")), "mono");
        NamedValue set = new NamedValue(texts.text("set"), others);
        set.setVisible(!others.getText().isEmpty());
        Card facts = new Card();
        facts.setId("force-facts");
        facts.getChildren()
                .addAll(
                        new NamedValue(
                                texts.text("column.key"),
                                Labels.paragraph(KeyText.escaped(opened.lock().key()), "details-key")),
                        set,
                        new NamedValue(
                                texts.text("column.holder"),
                                Labels.paragraph(isOwn ? context.lookup().ownClient(address) : who(address))),
                        new NamedValue(
                                texts.text("column.token"),
                                Labels.uncut(Formats.unsigned(opened.seen().fencingToken()), "mono")),
                        contactRow(),
                        hold,
                        nextRow);
        return facts;
    }

    private Node contactRow() {
        ContactPane contact = new ContactPane(context.lookup());
        contact.show(address, opened.lock().key());
        Ems.prefWidth(contact, CONTACT_WIDTH);
        Node row = new NamedValue(
                texts.text("contact"), contact.isVisible() ? contact : Labels.paragraph(texts.text("contact.none")));
        row.setVisible(!isOwn);
        return row;
    }

    @Override
    public void update(ConsoleState state) {
        ForceReleaseModel current = model.with(
                context.keys().liveKeys().state(opened.lock().key()).orElse(null),
                state.link().isLive());
        isOwn |= opened.lock().isOursIn(state);
        showHold(current, state);
        if (!current.equals(model)) {
            model = current;
            render();
        }
    }

    private void showHold(ForceReleaseModel current, ConsoleState state) {
        Optional<HoldFacts> facts = context.factsOf(opened.lock());
        ReportedKey key = current.now();
        hold.setVisible(current.isAllowed());
        if (key != null && current.isAllowed()) {
            hold.show(key, facts, state, context.keys().nowNanos());
        }
        confirmation.advise(
                isOwn && current.isAllowed() ? List.of(opened.lock()) : List.of(),
                current.waiters(),
                !isOwn,
                facts.filter(_ -> !isOwn)
                        .flatMap(UseWarning::of)
                        .map(use -> texts.text("use." + use))
                        .orElse(""));
    }

    @Override
    public Runnable examineKeys(LiveKeys keys) {
        ObservedHolder now =
                opened.lock().holderIn(keys.state(opened.lock().key())).orElse(opened.seen());
        HolderState state = HolderStates.among(keys::states).of(now);
        ClientLocks held = keys.heldBy(now);
        long locks = Stream.concat(held.sure().stream(), held.probable().stream())
                .filter(key -> key.key().equals(key.grantedKeys().first()))
                .count();
        return () -> showClient(state, locks, held.probable().isEmpty());
    }

    private void showClient(HolderState state, long locks, boolean areAllSure) {
        holderState = state;
        wholeClient.setText(areAllSure ? texts.text("client.all", locks) : texts.text("client.more"));
        wholeClient.setVisible(locks > 1);
        render();
    }

    private void render() {
        next.setText(nextWaiterText());
        nextRow.setVisible(model.isAllowed());
        holder.setText(model.isAllowed() && !isOwn ? texts.text("holder." + holderState) : "");
        warning.setText(warningText());
        confirmation.setPossible(model.isAllowed());
    }

    private String who(String client) {
        return client.isEmpty() ? texts.text("somebody") : context.lookup().client(client);
    }

    private String nextWaiterText() {
        if (model.waiters() == 0) {
            return texts.text("next.nobody");
        }
        return model.next()
                .map(first -> who(first.address()))
                .orElseGet(() -> texts.text("next.unseen", model.waiters()));
    }

    private String warningText() {
        return switch (model.compareHolder()) {
            case ForceReleaseModel.HolderComparison.Same _ -> "";
            case ForceReleaseModel.HolderComparison.Unseen _ -> texts.text("stale");
            case ForceReleaseModel.HolderComparison.Gone _ -> texts.text("gone");
            case ForceReleaseModel.HolderComparison.HeldByOther other ->
                texts.text(
                        "changed",
                        who(other.holder().address()),
                        Formats.unsigned(other.holder().fencingToken()));
        };
    }
}
