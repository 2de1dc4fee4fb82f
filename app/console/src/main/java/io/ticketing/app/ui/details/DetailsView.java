package io.ticketing.app.ui.details;

import io.ticketing.app.export.ClockMapping;
import io.ticketing.app.names.NameLookup;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.CopyLabel;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.Retranslation;
import io.ticketing.app.ui.names.ContactPane;
import io.ticketing.app.words.Texts;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/**
 * Shows the selected key: its holder, token and lease, its queue over time and by client, its latest events, and the
 * available actions.
 */
public final class DetailsView extends StackPane {
    private final Texts texts = Texts.forPackageOf(DetailsView.class);
    private final DetailsViewModel model;
    private final EmptyView nothing = new EmptyView(MaterialDesignC.CURSOR_DEFAULT_CLICK_OUTLINE, texts, "none");
    private final BorderPane pane = new BorderPane();
    private final CopyLabel key = new CopyLabel(texts.text("copy"), "details-key");
    private final Label withoutHolder = Labels.wrapped("", "notice");
    private final HolderPane facts;
    private final ContactPane contact;
    private final QueueChart chart = new QueueChart(texts);
    private final Supplier<ClockMapping> moment;
    private final QueueList queue;
    private final RecentEventsPane events;
    private final FlowPane actions = new FlowPane(6, 6);
    private @Nullable KeyDetails shown;

    /**
     * Creates the pane.
     *
     * @param moment supplies the displayed time
     * @param openTimeLine opens the timeline of the selected key
     */
    public DetailsView(
            DetailsViewModel model, NameLookup lookup, Supplier<ClockMapping> moment, Runnable openTimeLine) {
        this.events = new RecentEventsPane(texts, lookup);
        this.model = model;
        this.moment = moment;
        this.facts = new HolderPane(texts, lookup);
        this.contact = new ContactPane(lookup);
        this.queue = new QueueList(texts, lookup);
        getStyleClass().add("details-view");
        withoutHolder.managedProperty().bind(withoutHolder.visibleProperty());
        actions.getStyleClass().add("details-actions");
        pane.setCenter(content(openTimeLine));
        pane.setBottom(actions);
        pane.setVisible(false);
        getChildren().addAll(nothing, pane);
        Retranslation.onLanguageChange(this, () -> shown = null);
    }

    private Node content(Runnable openTimeLine) {
        Button timeLine =
                Buttons.of("details-timeline", texts.text("timeline"), MaterialDesignC.CHART_TIMELINE, openTimeLine);
        VBox content = Panes.column(
                "details-content",
                8,
                key,
                withoutHolder,
                contact,
                facts,
                new FlowPane(12, 4, Labels.title(texts.text("queue")), timeLine),
                chart,
                queue,
                heading("events"),
                events);
        return Panes.scrolling(content);
    }

    private Label heading(String name) {
        return Labels.of(texts.text(name), "details-heading");
    }

    /** Shows the given action buttons at the bottom of the pane. */
    public void setActions(List<Node> buttons) {
        actions.getChildren().setAll(buttons);
    }

    /** Shows the state of the selected key at the given time. */
    public void tick(long nowNanos) {
        Optional<KeyDetails> details = model.at(nowNanos);
        nothing.setVisible(details.isEmpty());
        pane.setVisible(details.isPresent());
        details.ifPresent(now -> show(now, moment.get()));
    }

    private void show(KeyDetails details, ClockMapping now) {
        ReportedKey state = details.state();
        ObservedHolder holder = state == null ? null : state.holder();
        if (!details.equals(shown)) {
            shown = details;
            key.show(KeyText.escaped(details.key()), KeyText.forField(details.key()));
            showHolder(state, holder);
            events.show(details.lastEvents());
        }
        Optional<String> lastAddress = holder == null ? Optional.empty() : model.lastAddress(details.key(), holder);
        if (holder != null) {
            facts.tick(holder, lastAddress, details.status(), now);
        }
        int waiters = state == null ? 0 : state.waiters();
        contact.show(lastAddress.orElse(holder == null ? "" : holder.address()), details.key());
        chart.show(model.queueOf(details.key()), waiters, model.isLive(), now);
        queue.show(state == null ? List.of() : state.queue(), waiters, now);
    }

    private void showHolder(@Nullable ReportedKey state, @Nullable ObservedHolder holder) {
        withoutHolder.setVisible(holder == null);
        withoutHolder.setText(texts.text(state == null ? "gone" : "free"));
        facts.setVisible(holder != null);
        if (state != null && holder != null) {
            facts.show(state, holder);
        }
    }
}
