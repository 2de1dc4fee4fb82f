package io.ticketing.app.console.views.keys.details;

import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.console.kit.FigureRow;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.console.kit.NamedValue;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.pages.names.ContactPane;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.console.views.findings.FindingBanner;
import io.ticketing.app.console.views.keys.forcerelease.HoldFormatter;
import io.ticketing.app.console.views.timeline.KeyTimeline;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import javafx.css.PseudoClass;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/**
 * Shows any selected key, beginning with what an operator decides by: its finding, its hold against the usual one, its
 * holder, and who waits. It is a pane beside the table, or takes the table's place once the key is opened. Use it only on the JavaFX thread.
 */
public final class DetailsView extends BorderPane {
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
    private final FindingBanner banner;
    private final FigureRow figures = new FigureRow("details-figures");
    private final Label withoutHolder = Labels.paragraph("", "hint");
    private final Label holderTitle = Labels.title("");
    private final VBox holderSection = Panes.column("details-section", 4);
    private final HolderPane holderPane;
    private final ContactPane contact;
    private final QueueChart chart = new QueueChart(texts);
    private final WantingClients wanting;
    private final Label estimatedOrder = Labels.paragraph("", "hint");

    private final UsersRow users;
    private final Hyperlink patternLink = Links.to("", this::pattern);
    private final NamedValue patternRow = new NamedValue(texts.text("pattern"), patternLink);
    private final Label use = Labels.note("details-use", "hint");
    private final RecentEventsPane events;
    private final DetailsHead head;
    private final KeyTimeline timeline;
    private final DetailsLayout layout;
    private @Nullable KeyDetails shown;
    private long shownNanos;
    private KeyFacts facts = KeyFacts.NONE;

    /**
     * Creates the pane.
     *
     * @param moment supplies the time at which the locks are shown
     */
    public DetailsView(
            DetailsViewModel model,
            NameLookup lookup,
            CurrentFindings findings,
            Supplier<ClockMapping> moment,
            DetailsHead head,
            KeyTimeline timeline) {
        this.model = model;
        this.findings = findings;
        this.moment = moment;
        this.head = head;
        this.timeline = timeline;
        this.banner = new FindingBanner("details-finding", findings);
        this.holderPane = new HolderPane(texts, lookup);
        this.contact = new ContactPane(lookup);
        this.wanting = new WantingClients(texts, lookup);
        this.users = new UsersRow(texts, lookup);
        this.events = new RecentEventsPane(texts, lookup);
        this.layout = sections();
        getStyleClass().add("details-view");
        setTop(head);
        setCenter(layout);
        model.onSelection(layout::scrollToTop);
        Retranslation.onLanguageChange(this, () -> shown = null);
    }

    private DetailsLayout sections() {
        patternLink.setId("details-pattern");
        patternLink.getStyleClass().addAll("mono", Labels.CUT_IN_MIDDLE);
        holderSection.getChildren().addAll(holderTitle, holderPane);
        holderSection.managedProperty().bind(holderSection.visibleProperty());
        return new DetailsLayout(
                banner,
                contact,
                List.of(
                        Panes.column("details-figures", 8, figures, withoutHolder),
                        holderSection,
                        Panes.column("details-section", 4, chart.verdict(), estimatedOrder, wanting, chart)),
                timeline,
                List.of(
                        Panes.column("details-section", 4, heading("about"), users, use, patternRow, holderPane.rest()),
                        Panes.column("details-section", 4, heading("events"), events)));
    }

    private Label heading(String name) {
        return Labels.title(texts.text(name));
    }

    /** Shows the state of the selected key at the given time. */
    public void tick(long nowNanos) {
        if (nowNanos < shownNanos || nowNanos - shownNanos > BREAK_NANOS) {
            shown = null;
        }
        shownNanos = nowNanos;
        head.arrange(model.isOpened());
        layout.arrange(model.isOpened(), holderTitle.getFont().getSize());
        if (model.isOpened()) {
            timeline.tick();
        }
        model.at(nowNanos).ifPresentOrElse(now -> show(now, moment.get()), () -> shown = null);
    }

    private void show(KeyDetails details, ClockMapping now) {
        Subject subject = new Subject.OfKey(details.key());
        boolean isTroubled = findings.isTroubled(subject);
        Optional<KeyFacts> known = model.factsOf(details.key());
        facts = known.orElse(KeyFacts.NONE);

        pseudoClassStateChanged(TROUBLED, isTroubled);
        pseudoClassStateChanged(STALE, !model.isLive());
        head.show(details, isUnknown(details), facts.profile().isMeantToStay());
        head.showStale(
                model.isLive() || !model.areAllKeysKnown()
                        ? ""
                        : texts.text("stale", Formats.clockTime(now.nowWallMillis())));
        // Advice that was given at the last update names steps that are not possible now.
        banner.setAdviceWanted(model.isLive());
        banner.show(Optional.of(subject));

        figures.show(figuresOf(details, known.isPresent(), now));
        showHolder(details, now);
        showWaiters(details, now);
        wanting.showUngranted(facts.turnedAway(), now);
        users.show(facts.users());
        known.ifPresentOrElse(_ -> showUse(isTroubled), this::hideUse);
        if (shown == null || !shown.lastEvents().equals(details.lastEvents())) {
            events.show(details.lastEvents());
        }
        shown = details;
    }

    private boolean isUnknown(KeyDetails details) {
        return details.state() == null
                ? !model.areAllKeysKnown()
                : details.status() == KeyStatus.RESERVED && model.isRelay();
    }

    /** A free key has the same figures as a held one, so that the details of a busy key keep still. */
    private List<Figure> figuresOf(KeyDetails details, boolean hasFacts, ClockMapping now) {
        ReportedKey state = details.state();
        ObservedHolder holder = details.holder();
        long observedNanos = hasFacts ? facts.observedNanos() : KeyFacts.WINDOW.nanos();
        String window = texts.text(
                "figure.failed.window",
                observedNanos < KeyFacts.WINDOW.nanos()
                        ? Formats.seconds(observedNanos)
                        : Formats.duration(observedNanos));
        List<Figure> all = new ArrayList<>(List.of(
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
                        texts.text("figure.failed"), hasFacts ? Formats.count(facts.failures()) : NO_VALUE, window)));
        if (facts.refusedTries() > 0) {
            all.add(new Figure(texts.text("figure.tries"), Formats.count(facts.refusedTries()), window));
        }
        return all;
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
        if (model.isInGrace()) {
            return texts.text("grace");
        }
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
        wanting.showQueue(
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
