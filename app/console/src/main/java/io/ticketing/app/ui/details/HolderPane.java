package io.ticketing.app.ui.details;

import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.table.KeyColumns;
import io.ticketing.app.table.KeyStatus;
import io.ticketing.app.ui.kit.CopyLabel;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.LeaseBar;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

/**
 * Shows the holder of a key: its owner number, address, connection, token and lease, and the keys that were granted
 * together with this one.
 */
final class HolderPane extends GridPane {
    private final Texts texts;
    private final NameLookup lookup;
    private final CopyLabel owner;
    private final Label address = Labels.paragraph("");
    private final Label connection = Labels.wrapped("");
    private final CopyLabel token;
    private final Label lease = Labels.paragraph("");
    private final LeaseBar leaseBar = new LeaseBar();
    private final Label held = Labels.paragraph("");
    private final Label set = Labels.wrapped("");

    HolderPane(Texts texts, NameLookup lookup) {
        this.lookup = lookup;
        this.texts = texts;
        this.owner = new CopyLabel(texts.text("copy"), "mono");
        this.token = new CopyLabel(texts.text("copy"), "mono");
        getStyleClass().add("facts");
        managedProperty().bind(visibleProperty());
        leaseBar.setMaxWidth(Double.MAX_VALUE);
        token.setMinWidth(USE_PREF_SIZE);
        addColumns();
        add("owner", owner);
        add("address", address);
        add("connection", connection);
        add("token", token);
        add("lease", lease);
        addRow(getRowCount(), new Label(), leaseBar);
        add("held", held);
        add("set", set);
    }

    private void addColumns() {
        ColumnConstraints titles = new ColumnConstraints();
        titles.setMinWidth(Region.USE_PREF_SIZE);
        ColumnConstraints values = new ColumnConstraints();
        values.setHgrow(Priority.ALWAYS);
        getColumnConstraints().addAll(titles, values);
    }

    private void add(String name, Node value) {
        addRow(getRowCount(), Labels.of(texts.text(name), "fact-name"), value);
    }

    void show(ReportedKey state, ObservedHolder holder) {
        owner.show(Formats.unsigned(holder.owner()), Formats.unsigned(holder.owner()));
        token.show(Formats.unsigned(holder.fencingToken()), Formats.unsigned(holder.fencingToken()));

        set.setText(
                state.setKeys().isEmpty()
                        ? "–"
                        : state.setKeys().stream().map(KeyText::escaped).collect(Collectors.joining(", ")));
    }

    private String connection(ObservedHolder holder, boolean isAddressInDoubt) {
        if (isAddressInDoubt && !holder.address().isEmpty()) {
            return texts.text("connection.other", holder.address());
        }
        return switch (holder.presence()) {
            case CONNECTED -> Formats.unsigned(holder.connection());
            case GONE -> texts.text("connection.gone");
            case NOT_SEEN -> texts.text("connection.unseen");
        };
    }

    /**
     * Updates the address and the times.
     *
     * @param lastAddress the holder's last known address, if the server no longer knows it
     */
    void tick(ObservedHolder holder, Optional<String> lastAddress, KeyStatus status, ClockMapping now) {
        address.setText(lastAddress
                .map(last -> KeyColumns.ALL.lastKnown(last, lookup))
                .orElseGet(() -> holder.address().isEmpty() ? "–" : lookup.client(holder.address())));
        connection.setText(connection(holder, lastAddress.isPresent()));
        long leftNanos = holder.leaseEndsNanos() - now.nowNanos();
        boolean expired = status == KeyStatus.EXPIRED;
        leaseBar.setShare(expired ? 0 : leftNanos / (holder.leaseMillis() * 1e6));
        lease.setText(
                expired
                        ? texts.text("lease.expired")
                        : texts.text(
                                "lease.left",
                                Formats.seconds(leftNanos),
                                Formats.leaseSeconds(holder.leaseMillis()),
                                Formats.clockTime(now.wallMillisAt(holder.leaseEndsNanos()))));
        held.setText(texts.text(
                "held.since",
                Formats.seconds(now.nowNanos() - holder.grantedNanos()),
                Formats.clockTime(now.wallMillisAt(holder.grantedNanos()))));
    }
}
