package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.columns.UseFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/**
 * Shows the selected key: its holder, token and lease, its queue over time and by client, its latest events, and the
 * available actions.
 */
public final class DetailsView extends BorderPane {
    private static final PseudoClass MEANT_TO_STAY = PseudoClass.getPseudoClass("meant-to-stay");

    private final Texts texts = Texts.forPackageOf(DetailsView.class);
    private final DetailsViewModel model;
    private final CopyLabel key = new CopyLabel(texts.text("copy"), "details-key");
    private final Label withoutHolder = Labels.paragraph("", "hint");
    private final Label status = Labels.uncut("", "details-status");
    private final UseFormatter uses = new UseFormatter();
    private final Label use = Labels.note("details-use", "hint");
    private final VBox holderSection = Panes.column("details-section", 4);
    private final HolderPane facts;
    private final ContactPane contact;
    private final QueueChart chart = new QueueChart(texts);
    private final Supplier<ClockMapping> moment;
    private final QueueList queue;
    private final Label estimatedOrder = Labels.paragraph("", "hint");
    private final RecentEventsPane events;
    private final FlowPane actions = new FlowPane(8, 8);
    private @Nullable KeyDetails shown;

    /**
     * Creates the pane.
     *
     * @param moment supplies the displayed time
     * @param openTimeLine opens the timeline of the selected key
     * @param close runs when the user closes the pane
     */
    public DetailsView(
            DetailsViewModel model,
            NameLookup lookup,
            Supplier<ClockMapping> moment,
            Runnable openTimeLine,
            Runnable close) {
        this.events = new RecentEventsPane(texts, lookup);
        this.model = model;
        this.moment = moment;
        this.contact = new ContactPane(lookup);
        this.facts = new HolderPane(texts, lookup);
        this.queue = new QueueList(texts, lookup);
        getStyleClass().add("details-view");
        actions.getStyleClass().add("details-actions");
        setCenter(content(openTimeLine, close));
        Retranslation.onLanguageChange(this, () -> shown = null);
    }

    private Node content(Runnable openTimeLine, Runnable close) {
        Button timeline =
                Buttons.of("details-timeline", texts.text("timeline"), MaterialDesignC.CHART_TIMELINE, openTimeLine);
        Button closeButton = Buttons.icon("details-close", texts.text("close"), MaterialDesignC.CLOSE, close);
        closeButton.getStyleClass().add("flat");
        key.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(key, Priority.ALWAYS);
        key.setWrapText(true);
        key.setMinHeight(USE_PREF_SIZE);
        holderSection.getChildren().addAll(heading("holder"), facts);
        holderSection.managedProperty().bind(holderSection.visibleProperty());
        return Panes.scrolling(new VBox(
                Panes.column(
                        "details-head",
                        8,
                        Panes.row(8, key, closeButton),
                        Panes.row(8, status, Panes.spacer(), timeline),
                        use,
                        withoutHolder,
                        contact),
                holderSection,
                Panes.column("details-section", 4, heading("queue"), chart, estimatedOrder, queue),
                Panes.column("details-section", 4, heading("events"), events)));
    }

    private Label heading(String name) {
        return Labels.title(texts.text(name));
    }

    /** Shows the action buttons at the bottom of the pane, below the console's own request for the key. */
    public void setActions(Node ownRequest, List<Node> buttons) {
        setBottom(new VBox(ownRequest, actions));
        actions.getChildren().setAll(buttons);
    }

    /** Shows the state of the selected key at the given time. */
    public void tick(long nowNanos) {
        model.at(nowNanos).ifPresent(now -> show(now, moment.get()));
    }

    private void show(KeyDetails details, ClockMapping now) {
        ReportedKey state = details.state();
        ObservedHolder holder = state == null ? null : state.holder();
        if (!details.equals(shown)) {
            key.show(KeyText.escaped(details.key()), KeyText.forField(details.key()));
            if (shown == null || shown.status() != details.status()) {
                showStatus(details.status());
            }
            if (shown == null || !Objects.equals(shown.state(), state)) {
                showHolder(state, holder, now);
            }
            if (shown == null || !shown.lastEvents().equals(details.lastEvents())) {
                events.show(details.lastEvents());
            }
            shown = details;
        }
        Optional<String> lastAddress = holder == null ? Optional.empty() : model.lastAddress(details.key(), holder);
        if (holder != null) {
            facts.tick(holder, lastAddress, model.isOurs(details.key(), holder), details.status(), now);
        }
        showUse(model.profileOf(details.key()));
        int waiters = state == null ? 0 : state.waiters();
        contact.show(lastAddress.orElse(holder == null ? "" : holder.address()), details.key());
        chart.show(model.queueOf(details.key()), waiters, model.isLive(), now);
        estimatedOrder.setText(model.isRelay() && waiters > 1 ? texts.text("queue.estimated") : "");
        queue.show(
                state == null ? List.of() : state.queue(),
                waiters,
                waiter -> model.isLowerBound(details.key(), waiter),
                now);
    }

    private void showUse(Optional<KeyProfile> profile) {
        // The text of the previous key keeps its space for a moment, so that the pane does not jump at each selection.
        use.setOpacity(profile.isPresent() ? 1 : 0);
        profile.map(uses::explanation).ifPresent(use::setText);
        status.pseudoClassStateChanged(
                MEANT_TO_STAY, profile.filter(KeyProfile::isMeantToStay).isPresent());
    }

    private void showStatus(KeyStatus next) {
        status.setText(texts.text(next == KeyStatus.RESERVED && model.isRelay() ? "status.unknown" : "status." + next));
        status.setGraphic(
                switch (next) {
                    case HELD -> Icons.of(MaterialDesignL.LOCK, "key-held");
                    case EXPIRED -> Icons.of(MaterialDesignT.TIMER_SAND, "key-expired");
                    case RESERVED -> Icons.of(MaterialDesignL.LOCK_CLOCK, "key-reserved");
                    case RELEASED -> Icons.of(MaterialDesignL.LOCK_OPEN_VARIANT_OUTLINE, "key-released");
                });
    }

    private void showHolder(@Nullable ReportedKey state, @Nullable ObservedHolder holder, ClockMapping now) {
        withoutHolder.setText(
                holder != null ? "" : texts.text(model.isRelay() ? "unseen" : state == null ? "gone" : "free"));
        holderSection.setVisible(holder != null);
        if (state != null && holder != null) {
            facts.show(state, holder, model.isRelay(), now);
        }
    }
}
