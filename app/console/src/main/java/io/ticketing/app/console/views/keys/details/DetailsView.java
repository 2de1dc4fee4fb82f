package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.CopyLabel;
import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.console.kit.FigureRow;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.NamedValue;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.SeverityStyles;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.console.views.findings.FindingBanner;
import io.ticketing.app.console.views.keys.forcerelease.HoldFormatter;
import io.ticketing.app.operations.analysis.KeyFacts;
import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.columns.KeyStatus;
import io.ticketing.app.operations.columns.UseFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.KeyText;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/**
 * Shows any selected key, beginning with what an operator decides by: its finding, its hold against the usual one, its
 * holder, and who fails and waits. Those who fail come first, because a queue can fill many screens. Use it only on the JavaFX thread.
 */
public final class DetailsView extends BorderPane {
    private static final PseudoClass MEANT_TO_STAY = PseudoClass.getPseudoClass("meant-to-stay");
    private static final PseudoClass TROUBLED = PseudoClass.getPseudoClass("troubled");
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");
    private static final String NO_VALUE = "–";

    /** After a longer break between two refreshes, the window may show another server or another time. */
    private static final long BREAK_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Texts texts = Texts.forPackageOf(DetailsView.class);
    private final UseFormatter uses = new UseFormatter();
    private final HoldFormatter holds = new HoldFormatter();
    private final DetailsViewModel model;
    private final CurrentFindings findings;
    private final Supplier<ClockMapping> moment;
    private final CopyLabel key = new CopyLabel(texts.text("copy"), "details-key");
    private final Label status = Labels.uncut("", "details-status");
    private final FontIcon statusIcon = Icons.of(MaterialDesignL.LOCK, "status-icon");
    private final HBox statusRow = Panes.row(4, status, Panes.spacer());
    private final Label stale = Labels.note("details-stale", "strip-title");
    private final FindingBanner banner;
    private final FigureRow figures = new FigureRow("details-figures");
    private final Label withoutHolder = Labels.paragraph("", "hint");
    private final Label holderTitle = Labels.title("");
    private final VBox holderSection = Panes.column("details-section", 4);
    private final HolderPane holderPane;
    private final ContactPane contact;
    private final QueueChart chart = new QueueChart(texts);
    private final QueueList queue;
    private final Label estimatedOrder = Labels.paragraph("", "hint");
    private final TurnedAwayList turnedAway;
    private final UsersRow users;
    private final Hyperlink patternLink = Links.to("", this::pattern);
    private final NamedValue patternRow = new NamedValue(texts.text("pattern"), patternLink);
    private final Label use = Labels.note("details-use", "hint");
    private final RecentEventsPane events;
    private final Label obstacle = Labels.note("details-obstacle");
    private final FlowPane actions = new FlowPane(8, 8);
    private @Nullable KeyDetails shown;
    private long shownNanos;
    private KeyFacts facts = KeyFacts.NONE;

    /**
     * Creates the pane.
     *
     * @param moment supplies the displayed time
     * @param close runs when the user closes the pane
     */
    public DetailsView(
            DetailsViewModel model,
            NameLookup lookup,
            CurrentFindings findings,
            Supplier<ClockMapping> moment,
            Runnable close) {
        this.model = model;
        this.findings = findings;
        this.moment = moment;
        this.banner = new FindingBanner("details-finding", findings);
        this.holderPane = new HolderPane(texts, lookup);
        this.contact = new ContactPane(lookup);
        this.queue = new QueueList(texts, lookup);
        this.turnedAway = new TurnedAwayList(texts, lookup);
        this.users = new UsersRow(texts, lookup);
        this.events = new RecentEventsPane(texts, lookup);
        getStyleClass().add("details-view");
        ScrollPane scroll = content(close);
        setCenter(scroll);
        setBottom(Panes.column("details-actions", 8, obstacle, actions));
        model.onSelection(() -> scroll.setVvalue(0));
        Retranslation.onLanguageChange(this, () -> shown = null);
    }

    private ScrollPane content(Runnable close) {
        Button closeButton = Buttons.icon("details-close", texts.text("close"), MaterialDesignC.CLOSE, close);
        closeButton.getStyleClass().add("flat");
        key.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(key, Priority.ALWAYS);
        key.setWrapText(true);
        key.setMinHeight(USE_PREF_SIZE);
        status.setGraphic(statusIcon);
        patternLink.setId("details-pattern");
        patternLink.getStyleClass().addAll("mono", Labels.CUT_IN_MIDDLE);
        holderSection.getChildren().addAll(holderTitle, holderPane);
        holderSection.managedProperty().bind(holderSection.visibleProperty());

        return Panes.scrolling(new VBox(
                Panes.column(
                        "details-head",
                        8,
                        Panes.row(8, key, closeButton),
                        statusRow,
                        stale,
                        banner,
                        figures,
                        withoutHolder,
                        contact),
                holderSection,
                Panes.column("details-section", 4, turnedAway, chart.verdict(), estimatedOrder, queue, chart),
                Panes.column("details-section", 4, heading("about"), users, use, patternRow, holderPane.rest()),
                Panes.column("details-section", 4, heading("events"), events)));
    }

    private Label heading(String name) {
        return Labels.title(texts.text(name));
    }

    /**
     * Adds the buttons. Call it once.
     *
     * @param lockButtons the buttons that change the lock, which stay in sight at the bottom of the pane
     * @param whyNoRelease the reason why no key at all can be released, or an empty string
     */
    public void setActions(
            Node pinButton, Runnable openTimeline, List<Node> lockButtons, ObservableValue<String> whyNoRelease) {
        obstacle.textProperty().bind(whyNoRelease);
        statusRow
                .getChildren()
                .addAll(
                        pinButton,
                        Buttons.of(
                                "details-timeline",
                                texts.text("timeline"),
                                MaterialDesignC.CHART_TIMELINE,
                                openTimeline));
        actions.getChildren().setAll(lockButtons);
    }

    /** Shows the state of the selected key at the given time. */
    public void tick(long nowNanos) {
        if (nowNanos < shownNanos || nowNanos - shownNanos > BREAK_NANOS) {
            shown = null;
        }
        shownNanos = nowNanos;
        model.at(nowNanos).ifPresentOrElse(now -> show(now, moment.get()), () -> shown = null);
    }

    private void show(KeyDetails details, ClockMapping now) {
        Subject subject = new Subject.OfKey(details.key());
        boolean isTroubled = findings.isTroubled(subject);
        Optional<KeyFacts> known = model.factsOf(details.key());
        facts = known.orElse(KeyFacts.NONE);

        key.show(KeyText.escaped(details.key()), KeyText.forField(details.key()));
        pseudoClassStateChanged(TROUBLED, isTroubled);
        showStatus(details);
        showStaleness();
        // Advice that was given at the last update names a lease that has run on, and steps that are not possible now.
        banner.setAdviceWanted(model.isLive());
        banner.show(Optional.of(subject));
        ClockMapping seen = model.isLive() ? now : lastSeen(now);
        figures.show(figuresOf(details, known.isPresent(), seen));
        showHolder(details, now);
        showWaiters(details, seen);
        turnedAway.show(facts.turnedAway(), now.nowNanos());
        users.show(facts.users());
        known.ifPresentOrElse(_ -> showUse(isTroubled), this::hideUse);
        if (shown == null || !shown.lastEvents().equals(details.lastEvents())) {
            events.show(details.lastEvents());
        }
        shown = details;
    }

    private ClockMapping lastSeen(ClockMapping now) {
        long seenNanos = findings.seenNanos(now.nowNanos());
        return new ClockMapping(seenNanos, now.wallMillisAt(seenNanos));
    }

    private boolean isUnknown(KeyDetails details) {
        return details.state() == null
                ? !model.areAllKeysKnown()
                : details.status() == KeyStatus.RESERVED && model.isRelay();
    }

    private void showStatus(KeyDetails details) {
        status.setText(texts.text(isUnknown(details) ? "status.unknown" : "status." + details.status()));
        statusIcon.setIconCode(
                switch (details.status()) {
                    case HELD -> MaterialDesignL.LOCK;
                    case EXPIRED -> MaterialDesignT.TIMER_SAND;
                    case RESERVED -> MaterialDesignL.LOCK_CLOCK;
                    case RELEASED -> MaterialDesignL.LOCK_OPEN_VARIANT_OUTLINE;
                });
        SeverityStyles.mark(statusIcon, details.status());
        statusIcon.pseudoClassStateChanged(MEANT_TO_STAY, facts.profile().isMeantToStay());
    }

    private void showStaleness() {
        boolean isStale = !model.isLive();
        pseudoClassStateChanged(STALE, isStale);
        stale.setText(isStale && model.areAllKeysKnown() ? texts.text("stale") : "");
    }

    /** A free key has the same figures as a held one, so that the details of a busy key keep still. */
    private List<Figure> figuresOf(KeyDetails details, boolean hasFacts, ClockMapping now) {
        ReportedKey state = details.state();
        ObservedHolder holder = details.holder();
        return List.of(
                new Figure(
                        texts.text("figure.held"),
                        holder == null ? NO_VALUE : Formats.seconds(now.nowNanos() - holder.grantedNanos())),
                hasFacts ? usualHold(facts.profile()) : new Figure(texts.text("figure.usual"), NO_VALUE),
                new Figure(
                        texts.text("figure.waiting"),
                        state == null && isUnknown(details)
                                ? NO_VALUE
                                : Formats.count(state == null ? 0 : state.waiters())),
                new Figure(
                        texts.text("figure.failed"),
                        hasFacts ? Formats.count(facts.failures()) : NO_VALUE,
                        texts.text("figure.failed.window", Formats.duration(KeyFacts.WINDOW.nanos()))));
    }

    private Figure usualHold(KeyProfile profile) {
        if (profile.declared().longestHold().isPresent()) {
            return new Figure(texts.text("figure.declared"), Formats.duration(profile.declaredHoldNanos()));
        }
        return new Figure(
                texts.text("figure.usual"),
                profile.isMeantToStay()
                        ? texts.text("figure.usual.long")
                        : holds.usual(profile).orElseGet(() -> texts.text("figure.usual.unknown")));
    }

    /** The last holder stays while its key is free, because the pane would otherwise jump with each grant. */
    private void showHolder(KeyDetails details, ClockMapping now) {
        ReportedKey state = details.state();
        ObservedHolder holder = details.holder();
        boolean isSameKey = shown != null && shown.key().equals(details.key());
        holderSection.setVisible(holder != null || (isSameKey && holderSection.isVisible()));
        holderPane.rest().setVisible(holderSection.isVisible());
        holderTitle.setText(texts.text(holder == null ? "holder.last" : "holder"));
        withoutHolder.setText(holder == null ? whyNoHolder(details) : "");
        if (state != null && holder != null) {
            if (shown == null || !state.equals(shown.state())) {
                holderPane.show(state, holder, model.isRelay(), now);
            }

            holderPane.tick(holder, model.isOurs(details.key(), holder), details.status(), now);
            contact.show(holder.address(), details.key());
        } else if (holderSection.isVisible()) {
            holderPane.showEnded();
        } else {
            contact.show("", details.key());
        }
    }

    private String whyNoHolder(KeyDetails details) {
        if (details.state() != null) {
            return texts.text(model.isRelay() ? "unseen" : "free");
        }
        if (holderSection.isVisible() || isUnknown(details)) {
            return "";
        }
        return texts.text(model.isRelay() ? "unseen" : "gone");
    }

    private void showWaiters(KeyDetails details, ClockMapping now) {
        ReportedKey state = details.state();
        int waiters = state == null ? 0 : state.waiters();
        chart.show(model.queueOf(details.key()), waiters, model.isLive(), now);
        estimatedOrder.setText(model.isRelay() && waiters > 1 ? texts.text("queue.estimated") : "");
        queue.show(
                state == null ? List.of() : state.queue(),
                waiters,
                waiter -> model.isLowerBound(details.key(), waiter),
                now);
    }

    /** Beside a warning, a sentence on what is normal would read as if all were well. */
    private void showUse(boolean isTroubled) {
        KeyProfile profile = facts.profile();
        use.setText(isTroubled ? texts.text("use", uses.name(profile)) : uses.explanation(profile));
        patternRow.setVisible(facts.pattern()
                .filter(pattern -> !pattern.equals(PatternAccounts.OTHERS))
                .isPresent());
        patternLink.setText(facts.pattern().map(KeyPattern::shown).orElse(""));
    }

    private void hideUse() {
        use.setText("");
        patternRow.setVisible(false);
    }

    private Subject pattern() {
        return new Subject.OfPattern(facts.pattern().orElseThrow());
    }
}
