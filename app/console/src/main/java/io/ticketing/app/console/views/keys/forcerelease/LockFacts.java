package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.Card;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.NamedValue;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.columns.UseFormatter;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** Shows one lock as a card of labelled facts. */
final class LockFacts implements LockDisplay {
    private static final double WIDTH = 800;
    private static final double CONTACT_WIDTH = 560;

    private final Texts texts = Texts.forPackageOf(LockFacts.class);
    private final HoldFormatter formatter = new HoldFormatter();
    private final UseFormatter uses = new UseFormatter();
    private final Label holder = Labels.note("force-who");
    private final Label use = Labels.note("force-use");
    private final Label held = Labels.note("force-held");
    private final Label lease = Labels.note("force-lease");
    private final Label active = Labels.note("force-active");
    private final Label waiters = Labels.note("force-waiters");
    private final Label next = Labels.note("force-next");
    private final Node holderRow = new NamedValue(texts.text("column.holder"), holder);
    private final VBox hold = Panes.column(
            "hold-facts",
            0,
            new NamedValue(texts.text("column.use"), use),
            new NamedValue(texts.text("column.held"), held),
            new NamedValue(texts.text("column.lease"), lease),
            new NamedValue(texts.text("active"), active),
            new NamedValue(texts.text("column.waiters"), waiters),
            new NamedValue(texts.text("next"), next));
    private final ReleaseContext context;
    private final ContactPane contact;
    private final Node contactRow;
    private final Card card;

    LockFacts(SeenLock lock, ReleaseContext context) {
        this.context = context;
        this.contact = ContactPane.inDialog(context.lookup());
        Label noContact = Labels.of(texts.text("contact.none"));
        noContact.visibleProperty().bind(contact.visibleProperty().not());
        noContact.managedProperty().bind(noContact.visibleProperty());
        Ems.prefWidth(contact, CONTACT_WIDTH);
        this.contactRow = new NamedValue(texts.text("contact"), new VBox(contact, noContact));
        String others = lock.otherKeys().stream().map(KeyText::escaped).collect(Collectors.joining(", "));
        Node set = new NamedValue(texts.text("set"), Labels.paragraph(others, "mono"));
        set.setVisible(!others.isEmpty());
        hold.managedProperty().bind(hold.visibleProperty());
        this.card = new Card(
                new NamedValue(texts.text("column.key"), Labels.paragraph(KeyText.escaped(lock.key()), "details-key")),
                set,
                holderRow,
                new NamedValue(texts.text("column.token"), Labels.uncut(Formats.unsigned(lock.fencingToken()), "mono")),
                contactRow,
                hold);
        card.setId("force-facts");
    }

    @Override
    public Node node() {
        return card;
    }

    @Override
    public double width() {
        return WIDTH;
    }

    @Override
    public void show(ReleaseList list, Standing standing) {
        ListedLock row = list.first();
        String unknown = texts.text("state.unknown");
        String address = row.lock().holder();
        String who = row.isOwn() ? context.lookup().ownClient(address) : formatter.client(address, context.lookup());
        holder.setText(standing == Standing.BLIND ? unknown : who);
        holderRow.setVisible(standing != Standing.UNGRANTED);
        contact.show(standing == Standing.BLIND ? "" : address, row.lock().key());
        contactRow.setVisible(holderRow.isVisible() && !row.isOwn());
        // Rows without live data stay, because the open dialog cannot grow when the data returns.
        hold.setVisible(standing == Standing.HELD || !standing.isLive());
        if (standing == Standing.HELD) {
            showHold(row);
        } else {
            List.of(use, held, lease, active, waiters, next).forEach(fact -> fact.setText(unknown));
        }
    }

    private void showHold(ListedLock row) {
        ReportedKey key = row.held().orElseThrow();
        ConsoleState state = context.keys().state();
        long nowNanos = context.keys().nowNanos();
        KeyProfile profile = row.facts().map(HoldFacts::profile).orElse(KeyProfile.UNKNOWN);
        use.setText(uses.name(profile));
        OptionalLong foundNanos = context.insights().newest().diagnosis().usualHoldNanos(key.key());
        held.setText(formatter.held(row.holder().orElseThrow(), profile, foundNanos, nowNanos));
        lease.setText(formatter.leaseLeft(key, state.nodes().isRelay(), nowNanos));
        active.setText(row.facts()
                .map(known -> formatter.lastRequest(known, nowNanos))
                .orElseGet(() -> texts.text("state.unknown")));
        waiters.setText(formatter.waiters(key, state.undated(), nowNanos));
        next.setText(firstWaiter(key));
    }

    private String firstWaiter(ReportedKey key) {
        if (key.waiters() == 0) {
            return texts.text("next.nobody");
        }
        return key.queue().isEmpty()
                ? texts.text("next.unseen")
                : formatter.client(key.queue().getFirst().address(), context.lookup());
    }
}
