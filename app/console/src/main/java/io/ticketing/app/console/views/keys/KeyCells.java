package io.ticketing.app.console.views.keys;

import io.ticketing.app.console.kit.Clipboards;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LeaseBar;
import io.ticketing.app.console.kit.LiveCell;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.console.status.LowerBounds;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Diagnosis;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.Severity;
import io.ticketing.app.operations.columns.Column;
import io.ticketing.app.operations.columns.KeyColumns;
import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.Grace;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.StackPane;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/** Renders the cells of the key table that show more than text. */
final class KeyCells {
    private static final PseudoClass EXPIRED = PseudoClass.getPseudoClass("expired");

    private final Texts texts = Texts.forPackageOf(KeyCells.class);

    private final CurrentFindings findings;
    private final Supplier<Diagnosis> diagnosis;
    private final Supplier<ConsoleState> state;
    private final Supplier<NameLookup> names;

    KeyCells(
            Supplier<ConsoleState> state,
            Supplier<NameLookup> names,
            CurrentFindings findings,
            Supplier<Diagnosis> diagnosis) {
        this.findings = findings;
        this.diagnosis = diagnosis;
        this.state = state;
        this.names = names;
    }

    void addTo(LiveTable<KeyRow> table) {
        table.rowState("released", KeyRow::isGone);
        table.decorate("ADDRESS", this::markHolder);
        table.rowState(
                "troubled",
                row -> findingOf(row)
                        .filter(found -> found.severity().isAtLeast(Severity.WARNING))
                        .isPresent());
        table.decorate(KeysTable.KEY_COLUMN, this::markKey);
        table.decorate("TOKEN", (cell, _) -> cell.setOnMouseClicked(KeyCells::copy));

        table.draw("CHANGED", KeyCells::lastChange);
        table.decorate("LONGEST_WAIT", this::markLowerBound);

        table.draw("REMAINING", this::lease);
    }

    private Optional<Finding> findingOf(KeyRow row) {
        return diagnosis.get().about(new Subject.OfKey(row.key()));
    }

    /** Adds an icon if the key has a finding, is pinned, is held by this console, or is held together with others. */
    private void markKey(LiveCell<KeyRow> cell, KeyRow row) {
        int together = row.state().setKeys().size();
        Optional<Finding> finding = findingOf(row);
        if (finding.isPresent()) {
            findings.mark(cell, finding);
        } else if (row.isPinned) {
            cell.icon(MaterialDesignP.PIN, "pin-icon");
            cell.hint("pinned", () -> texts.text("pin.hint", Shortcut.PIN.text()));
        } else if (row.isOurs()) {
            cell.icon(MaterialDesignA.ACCOUNT_CHECK, "ours-icon");
            cell.hint("ours", () -> texts.text("ours"));
        } else {
            cell.icon(together > 1 ? MaterialDesignL.LINK_VARIANT : null, "set-icon");
            cell.hint(together, () -> together > 1 ? texts.text("set.hint", together) : "");
        }
    }

    /** Renders the time since the last change, which a free key does not have. */
    private static LiveCell.Renderer<KeyRow> lastChange(LiveCell<KeyRow> cell) {
        Column<ReportedKey> column = KeyColumns.ALL.get("CHANGED");
        return (row, nowNanos) -> cell.setText(row.isGone() ? "" : column.text(row.state(), nowNanos));
    }

    private void markLowerBound(LiveCell<KeyRow> cell, KeyRow row) {
        LowerBounds.mark(cell, state.get().undated().isLowerBound(row.state()));
    }

    private void markHolder(LiveCell<KeyRow> cell, KeyRow row) {
        ObservedHolder holder = row.holder();
        if (holder != null && row.isOurs()) {
            cell.setText(names.get().ownClient(holder.address()));
            cell.icon(null, "ours-icon");
            cell.hint("ours", () -> texts.text("ours"));
            return;
        }
        boolean isByHand = holder != null && HandOwners.isByHand(holder.owner());
        if (holder != null && holder.presence() == ObservedHolder.Presence.NOT_SEEN) {
            if (holder.address().isEmpty()) {
                cell.setText(texts.text("unseen"));
            }
            cell.icon(MaterialDesignH.HELP_CIRCLE_OUTLINE, "set-icon");
            cell.hint(List.of(holder.presence(), isByHand), () -> holderHint(texts.text("unseen.hint"), isByHand));
            return;
        }
        boolean isGone = holder != null && holder.presence() == ObservedHolder.Presence.GONE;
        if (isByHand && !isGone) {
            cell.icon(MaterialDesignA.ACCOUNT, "set-icon");
        } else {
            cell.icon(isGone ? MaterialDesignL.LINK_VARIANT_OFF : null, "gone-icon");
        }
        cell.hint(List.of(isGone, isByHand), () -> holderHint(isGone ? texts.text("gone.hint") : "", isByHand));
    }

    private String holderHint(String presence, boolean isByHand) {
        return isByHand ? String.join(" ", texts.text("hand.hint"), presence).strip() : presence;
    }

    private static void copy(MouseEvent click) {
        String token = ((Labeled) click.getSource()).getText();
        if (click.getClickCount() == 1 && click.isStillSincePress() && token != null && !token.isEmpty()) {
            Clipboards.copy(token);
        }
    }

    /** Renders the remaining lease above a shrinking bar, or the key's status if no lease is running. */
    private LiveCell.Renderer<KeyRow> lease(LiveCell<KeyRow> cell) {
        LeaseBar bar = new LeaseBar();
        Label left = Labels.of("", "lease-left");
        StackPane countdown = new StackPane(bar, left);
        countdown.getStyleClass().add("lease-countdown");
        StackPane.setAlignment(bar, Pos.BOTTOM_RIGHT);
        return (row, nowNanos) -> {
            ObservedHolder holder = row.holder();
            KeyStatus status = row.status(nowNanos);
            if (holder != null && status == KeyStatus.HELD) {
                long leftNanos = holder.leaseEndsNanos() - nowNanos;
                bar.countDown(holder, nowNanos);
                left.setText(Formats.estimated(Formats.seconds(leftNanos), isRelay()));
            } else {
                left.setText(nameOf(status));
            }
            bar.setVisible(status == KeyStatus.HELD);
            left.pseudoClassStateChanged(EXPIRED, status == KeyStatus.EXPIRED);
            cell.setGraphic(countdown);
            cell.hint(status, () -> explanation(status));
        };
    }

    private boolean isRelay() {
        return state.get().nodes().isRelay();
    }

    /** Names the status. If a relay knows only the waiters of a key, it does not know whether the key is held. */
    private String nameOf(KeyStatus status) {
        return texts.text(status == KeyStatus.RESERVED && isRelay() ? "status.unknown" : "status." + status);
    }

    private String explanation(KeyStatus status) {
        return switch (status) {
            case EXPIRED -> texts.text("expired.hint");
            case RESERVED ->
                texts.text(
                        isRelay()
                                ? "unknown.hint"
                                : Grace.of(state.get().nodes()).isPresent() ? "grace.hint" : "reserved.hint");
            case HELD, RELEASED -> "";
        };
    }
}
