package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.views.contention.routes.ContentionRoutes;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.console.views.findings.FindingBanner;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Shows the account of each client. Below it are the selected client's finding and the way to its timeline. */
public final class ClientsTab extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(ClientsTab.class);
    private final AccountsViewModel model;
    private final WindowClocks clocks;
    private final RowsTable<ClientBalance> table;
    private final Label name = Labels.of("", "strip-title", Labels.CUT_IN_MIDDLE);
    private final Label quiet = Labels.note("client-quiet", "muted");
    private final FindingBanner banner;
    private final VBox details;
    private final ScrollPane scroll;

    public ClientsTab(AccountsViewModel model, CurrentFindings findings, WindowClocks clocks, ContentionRoutes routes) {
        this.model = model;
        this.clocks = clocks;
        table = new RowsTable<>("clients-table", model.clients, findings, clocks, routes.connect());
        table.setAccessibleText(texts.text("clients"));
        FigureCell.install(table, AccountColumns.BY_CLIENT);
        table.draw(
                "FINDING",
                cell -> (row, _) -> cell.setText(model.clients
                        .findingOf(row.value())
                        .map(found -> findings.formatter().title(found))
                        .orElse("")));
        banner = new FindingBanner("client-finding", findings);
        name.setId("client-name");
        Button timeline = Buttons.of(
                "client-timeline", texts.text("timeline"), MaterialDesignC.CHART_TIMELINE, () -> model.clients
                        .detailed()
                        .ifPresent(routes.showTimeline()));
        details = Panes.column("row-details", 8, new Toolbar(name, timeline), banner, quiet);
        scroll = Panes.scrolling(details);
        scroll.getStyleClass().add("client-details");
        scroll.managedProperty().bind(scroll.visibleProperty());
        scroll.maxHeightProperty().bind(heightProperty().divide(2));
        setCenter(table);
        setBottom(new VBox(scroll));
    }

    @Override
    public void accept(Frame frame) {
        table.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        model.updateClients(clocks.paceNanos());
        table.tick(nowNanos);
        // The row of all clients whose address is unknown has no details.
        Optional<String> host = model.clients
                .detailed()
                .map(subject -> ((Subject.OfAddress) subject).host())
                .filter(known -> !known.isEmpty());
        scroll.setVisible(host.isPresent());
        name.setText(host.map(model.lookup()::client).orElse(""));
        banner.show(model.clients.detailed());
        quiet.setText(model.clients.selected().isEmpty() ? texts.text("client.quiet") : "");
        // A scroll pane does not ask how high its content is once the texts have wrapped.
        scroll.setPrefViewportHeight(Math.ceil(details.prefHeight(getWidth() > 0 ? getWidth() : -1)));
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(
                new Exportable.Table("by-client", () -> model.clients.sheet(AccountColumns.BY_CLIENT, now.get())));
    }
}
