package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LeaseBar;
import io.ticketing.app.console.kit.NamedValue;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.time.Duration;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/**
 * Shows the holder of a key with its token and lease. The facts that are seldom needed are in {@link #rest}. A row
 * without a value is left out.
 */
final class HolderPane extends VBox {
    private final Texts texts;
    private final NameLookup lookup;
    private final HostLink address = new HostLink("holder-address");
    private final VBox rest = Panes.column("holder-facts", 0);
    private final Label doubt = Labels.note("holder-doubt", "hint");
    private final Label byHand = Labels.note("holder-by-hand");
    private final CopyLabel token;
    private final Label lease = Labels.uncut("");
    private final LeaseBar leaseBar = new LeaseBar();
    private final Label length = Labels.uncut("");
    private final Label granted = Labels.uncut("");
    private final Label ends = Labels.uncut("");
    private final CopyLabel owner;
    private final Label connection = Labels.uncut("");
    private final NamedValue connectionRow;
    private final Label set = Labels.paragraph("", "mono");
    private final NamedValue setRow;
    private boolean isEstimate;

    HolderPane(Texts texts, NameLookup lookup) {
        this.lookup = lookup;
        this.texts = texts;
        this.owner = new CopyLabel(texts.text("copy"), "mono");
        this.token = new CopyLabel(texts.text("copy"), "mono");
        this.connectionRow = new NamedValue(texts.text("connection"), connection);
        this.setRow = new NamedValue(texts.text("set"), set);
        getStyleClass().add("holder-facts");
        leaseBar.setMaxWidth(Double.MAX_VALUE);
        address.node().setWrapText(true);
        address.node().setMinHeight(USE_PREF_SIZE);
        getChildren()
                .addAll(
                        address.node(),
                        byHand,
                        doubt,
                        new NamedValue(texts.text("token"), token),
                        new NamedValue(texts.text("lease"), lease),
                        leaseBar,
                        setRow);
        rest.managedProperty().bind(rest.visibleProperty());
        rest.getChildren()
                .addAll(
                        new NamedValue(texts.text("length"), length),
                        new NamedValue(texts.text("granted"), granted),
                        new NamedValue(texts.text("ends"), ends),
                        new NamedValue(texts.text("owner"), owner),
                        connectionRow);
    }

    /** Returns the rows with the times of the lease, the owner and the connection, which are shown further down. */
    Node rest() {
        return rest;
    }

    /** Keeps the facts of a hold that has ended, and stops its countdown. */
    void showEnded() {
        lease.setText(texts.text("lease.ended"));
        ends.setText(texts.text("lease.ended"));
        leaseBar.setShare(0);
    }

    /** Shows what does not change with time. The times of day are set only here, so that they cannot flicker. */
    void show(ReportedKey state, ObservedHolder holder, boolean isRelay, ClockMapping now) {
        isEstimate = isRelay;
        owner.show(Formats.unsigned(holder.owner()), Formats.unsigned(holder.owner()));
        token.show(Formats.unsigned(holder.fencingToken()), Formats.unsigned(holder.fencingToken()));
        length.setText(Formats.duration(Duration.ofMillis(holder.leaseMillis())));
        granted.setText(Formats.clockTime(now.wallMillisAt(holder.grantedNanos())));
        ends.setText(Formats.estimated(Formats.clockTime(now.wallMillisAt(holder.leaseEndsNanos())), isEstimate));
        connection.setText(Formats.unsigned(holder.openConnection()));
        set.setText(state.setKeys().stream()
                .filter(other -> !other.equals(state.key()))
                .map(KeyText::escaped)
                .collect(Collectors.joining("\n")));
        setRow.setVisible(!set.getText().isEmpty());
    }

    /** Updates the address and the countdown. */
    void tick(ObservedHolder holder, boolean isOurs, KeyStatus status, ClockMapping now) {
        address.show(
                isOurs ? lookup.ownClient(holder.address()) : lookup.client(holder.address()),
                ClientId.hostOf(holder.address()));
        byHand.setText(!isOurs && HandOwners.isByHand(holder.owner()) ? texts.text("hand") : "");
        String why = doubtAbout(holder);
        doubt.setText(isOurs ? "" : why);
        connectionRow.setVisible(why.isEmpty());
        long leftNanos = holder.leaseEndsNanos() - now.nowNanos();
        boolean expired = status == KeyStatus.EXPIRED;
        leaseBar.countDown(holder, now.nowNanos());
        lease.setText(
                expired ? texts.text("lease.expired") : Formats.estimated(Formats.seconds(leftNanos), isEstimate));
    }

    /** Returns why the holder may not be connected, or an empty string if it is. */
    private String doubtAbout(ObservedHolder holder) {
        return switch (holder.presence()) {
            case CONNECTED -> "";
            case GONE -> texts.text("connection.gone");
            case NOT_SEEN -> texts.text("connection.unseen");
        };
    }
}
