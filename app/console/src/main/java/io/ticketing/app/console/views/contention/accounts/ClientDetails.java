package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Figure;
import io.ticketing.app.console.kit.FigureRow;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.LiveRow;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.contention.routes.ContentionRoutes;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.console.views.findings.FindingBanner;
import io.ticketing.app.operations.analysis.ClientFacts;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.client.SubjectNames;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.columns.Deviation;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.observer.ObservedHolder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.binding.Bindings;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.css.PseudoClass;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.Ikon;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;
import org.kordamp.ikonli.materialdesign2.MaterialDesignI;
import org.kordamp.ikonli.materialdesign2.MaterialDesignL;

/**
 * The page of a host, a service or a token's name: what it holds now and usually, and what its death would cost. Use it
 * only on the JavaFX thread.
 */
final class ClientDetails extends BorderPane {

    private static final double MIN_TABLE_PIXELS = 100;
    private static final PseudoClass STALE = PseudoClass.getPseudoClass("stale");

    private final Texts texts = Texts.forPackageOf(ClientDetails.class);
    private final AccountsViewModel model;
    private final WindowClocks clocks;
    private final ClientActions actions;
    private final Label name = Labels.of("", "strip-title", Labels.CUT_IN_MIDDLE);
    private final Label obstacle = Labels.note("client-obstacle", "hint");
    private final Label risk = Labels.note("client-risk", "strip-title");
    private final FontIcon riskIcon = Icons.of(MaterialDesignI.INFORMATION_OUTLINE);
    private final FigureRow stakes = new FigureRow("client-stakes");
    private final Label notes = Labels.note("client-notes", "muted");
    private final RecentCounts counts = new RecentCounts();
    private final ClientFormatter formatter = new ClientFormatter(counts);

    private final Button release = Buttons.of(
            "client-release",
            texts.text("client.release"),
            MaterialDesignL.LOCK_OPEN_ALERT_OUTLINE,
            this::forceRelease);
    private final Button timeline;
    private final RelatedClients related;
    private final FindingBanner banner;
    private final FigureRow figures = new FigureRow("client-figures");
    private final ObservableList<LiveRow<ClientFacts.Row>> rows = FXCollections.observableArrayList();
    private final LiveTable<LiveRow<ClientFacts.Row>> table;
    private final RecentInteraction interaction = new RecentInteraction();
    private Optional<Subject.OfClient> shown = Optional.empty();
    private boolean wasSeen;
    private ConsoleState state = ConsoleState.EMPTY;

    ClientDetails(
            AccountsViewModel model,
            CurrentFindings findings,
            WindowClocks clocks,
            ContentionRoutes routes,
            ClientActions actions) {
        this.model = model;
        this.clocks = clocks;
        this.actions = actions;
        this.banner = new FindingBanner("client-finding", findings);

        this.table = new LiveTable<>(
                "client-locks", new ClientLockColumns(model.lookup(), formatter), rows, LiveRow::value, clocks.shown());
        this.related = new RelatedClients(model.lookup());
        this.timeline = Buttons.of(
                "client-timeline",
                texts.text("timeline"),
                MaterialDesignC.CHART_TIMELINE,
                () -> host().ifPresent(routes.showTimeline()));
        risk.setGraphic(riskIcon);
        prepareTable(findings);
        ScrollPane scroll = Panes.scrolling(
                Panes.column("client-body", 8, obstacle, banner, risk, stakes, related, table, notes, figures));
        scroll.setFitToHeight(true);
        setTop(toolbar(routes));
        setCenter(scroll);
        setMinSize(0, 0);
        getStyleClass().add("client-details");
        // The details follow the first row until one is chosen, and must not change under somebody who is about to act.
        setOnMouseEntered(_ -> keepClient());
        focusWithinProperty().subscribe(this::keepClient);
    }

    private void keepClient() {
        if (model.chosenClient().isEmpty()) {
            model.clients.choose(shown.map(Subject.class::cast));
        }
    }

    private Toolbar toolbar(ContentionRoutes routes) {
        Button back =
                Buttons.of("client-back", texts.text("client.back"), MaterialDesignA.ARROW_LEFT, model::closeOpened);
        Button open = Buttons.icon(
                "client-open",
                texts.text("client.open"),
                MaterialDesignA.ARROW_EXPAND,
                () -> shown.ifPresent(model::open));
        back.visibleProperty().bind(model.isClientOpened());
        back.managedProperty().bind(back.visibleProperty());
        open.visibleProperty().bind(back.visibleProperty().not());
        open.managedProperty().bind(open.visibleProperty());
        open.getStyleClass().add("flat");
        name.setId("client-name");
        release.getStyleClass().add("danger-button");

        List.of(timeline, release).forEach(button -> button.managedProperty().bind(button.visibleProperty()));
        // A client that was never seen may be mistyped, and would be free at once.
        Node free = routes.free().button("client-free", () -> shown.filter(_ -> wasSeen));
        return new Toolbar(back, name, free, Panes.spacer(), timeline, release, open);
    }

    private void prepareTable(CurrentFindings findings) {
        table.setAccessibleText(texts.text("client.locks"));
        table.visibleProperty().bind(Bindings.isNotEmpty(rows));
        table.managedProperty().bind(table.visibleProperty());
        table.link("LOCK_KEY", row -> Optional.of(row.value().subject()));
        table.link(
                "LOCK_HOLDER",
                row -> row.value()
                        .holder()
                        .filter(holder -> !holder.address().isEmpty())
                        .map(holder -> new Subject.OfAddress(ClientId.hostOf(holder.address()))));
        table.decorate(
                "LOCK_KEY",
                (cell, row) -> findings.mark(cell, findings.about(row.value().subject())));
        table.decorate("LOCK_ROLE", (cell, row) -> {
            boolean isGone = row.value()
                    .holder()
                    .filter(holder -> holder.presence() == ObservedHolder.Presence.GONE)
                    .isPresent();
            cell.icon(isGone ? MaterialDesignL.LINK_VARIANT_OFF : null, "mark-alarm");
            cell.hint(isGone, () -> isGone ? texts.text("client.gone") : "");
        });
        table.onInteraction(() -> interaction.note(clocks.paceNanos()));
        Ems.minHeight(table, MIN_TABLE_PIXELS);
        table.setPrefHeight(0);
        VBox.setVgrow(table, Priority.ALWAYS);
    }

    /** Asks whether to release the client's keys, if that is possible. */
    void forceRelease() {
        host().filter(_ -> !release.isDisabled()).ifPresent(actions.forceRelease());
    }

    /** Only a host has a timeline and a force release. The page of a name leads to its hosts for those. */
    private Optional<Subject.OfAddress> host() {
        return shown.filter(Subject.OfAddress.class::isInstance).map(Subject.OfAddress.class::cast);
    }

    void accept(Frame frame) {
        state = frame.state();
        table.setStale(!frame.state().link().isLive());
        stakes.pseudoClassStateChanged(STALE, !frame.state().link().isLive());
        banner.setAdviceWanted(frame.state().link().isLive());
    }

    void tick(long nowNanos) {
        Optional<Subject.OfClient> client = model.shownClient();
        Optional<ClientFacts> known = model.factsOf(client);
        ClientFacts facts = known.orElse(ClientFacts.NONE);
        List<LiveRow<ClientFacts.Row>> next = LiveRow.updated(rows, facts.rows(), ClientFacts.Row::subject);
        if (!client.equals(shown) || rows.isEmpty() || !interaction.isRecent(clocks.paceNanos())) {
            ItemLists.update(rows, next);
        }
        known.ifPresent(newest -> counts.add(client, newest, nowNanos));
        shown = client;
        wasSeen = !facts.hosts().isEmpty();
        setVisible(client.isPresent());
        name.setText(client.map(one -> SubjectNames.name(one, model.lookup())).orElse(""));
        banner.show(client.flatMap(model::troubledHostOf));
        client.ifPresent(one -> related.show(one, facts.hosts()));
        ClientFacts.Risk judged = facts.riskAt(nowNanos, state.link().isLive());
        risk.setText(known.isPresent() ? formatter.risk(judged, facts, nowNanos) : " ");
        riskIcon.setVisible(known.isPresent());
        riskIcon.setIconCode(iconOf(judged));
        stakes.show(formatter.figures(known, nowNanos));
        notes.setText(formatter.notes(facts));
        showAccount();
        showActions(facts, judged);
        table.render(nowNanos);
    }

    private static Ikon iconOf(ClientFacts.Risk risk) {
        return switch (risk) {
            case ACTIVE -> MaterialDesignL.LOCK;
            case PAUSED -> MaterialDesignL.LOCK_CLOCK;
            case UNKNOWN, UNSEEN -> MaterialDesignH.HELP_CIRCLE_OUTLINE;
            case HARMLESS -> MaterialDesignI.INFORMATION_OUTLINE;
        };
    }

    private void showAccount() {
        figures.show(model.clients
                .selected()
                .filter(_ -> model.isClientOpened().getValue())
                .map(row -> figuresOf(row.value()))
                .orElse(List.of()));
    }

    private void showActions(ClientFacts facts, ClientFacts.Risk judged) {
        Set<Long> tokens = facts.now().fencingTokens();
        boolean areAllOurs = !tokens.isEmpty() && state.ourTokens().containsAll(tokens);
        String whyNot =
                areAllOurs ? texts.text("client.ours") : actions.whyNoRelease().getValue();
        timeline.setVisible(host().isPresent());
        release.setVisible(host().isPresent());
        obstacle.setText(host().isPresent() ? whyNot : "");
        // The button of a busy client must not blink with its holds.
        release.setDisable(!whyNot.isEmpty() || (tokens.isEmpty() && judged != ClientFacts.Risk.ACTIVE));
    }

    /** An opened client shows the figures of its row, because the table is hidden. */
    private List<Figure> figuresOf(ClientBalance row) {
        AccountColumns<ClientBalance> columns = AccountColumns.BY_CLIENT;
        return columns.figures().stream()
                .map(figure -> new Figure(
                        columns.title(figure.name()),
                        figure.text(row.balance().recent()),
                        columns.deviation(figure, row) == Deviation.NONE
                                        || row.balance().usual().isEmpty()
                                ? ""
                                : texts.text("usual", figure.usualText(row.balance()))))
                .toList();
    }
}
