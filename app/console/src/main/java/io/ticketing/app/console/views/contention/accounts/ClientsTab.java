package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.LiveTable;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.kit.WindowClocks;
import io.ticketing.app.console.kit.keyboard.Shortcut;
import io.ticketing.app.console.views.contention.routes.ContentionRoutes;
import io.ticketing.app.console.views.findings.CurrentFindings;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.columns.AccountColumns;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.scene.control.SplitPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/** Shows the account of each client, with the details of the selected one below it. An opened client has the tab to itself. */
public final class ClientsTab extends BorderPane implements View {

    private final AccountsViewModel model;
    private final WindowClocks clocks;
    private final RowsTable<ClientBalance> table;
    private final ClientDetails details;
    private final StackPane belowTable = new StackPane();
    private final SplitPane split;

    public ClientsTab(
            AccountsViewModel model,
            CurrentFindings findings,
            WindowClocks clocks,
            ContentionRoutes routes,
            ClientActions actions) {
        this.model = model;
        this.clocks = clocks;
        table = new RowsTable<>("clients-table", model.clients, findings, clocks, routes.connect());
        table.setAccessibleText(Texts.forPackageOf(ClientsTab.class).text("clients"));
        FigureCell.install(table, AccountColumns.BY_CLIENT);
        table.draw(
                "FINDING",
                cell -> (row, _) -> cell.setText(model.clients
                        .findingOf(row.value())
                        .map(found -> findings.formatter().title(found))
                        .orElse("")));
        details = new ClientDetails(model, findings, clocks, routes, actions);
        belowTable.setMinHeight(0);
        split = Panes.split(0.5, table, belowTable);
        model.isClientOpened().subscribe(this::arrange);
        addEventFilter(KeyEvent.KEY_PRESSED, this::pressed);
        table.addEventHandler(MouseEvent.MOUSE_CLICKED, event -> {
            if (event.getClickCount() == 2 && LiveTable.isOnRow(event)) {
                model.shownClient().ifPresent(model::open);
            }
        });
        // Finding a client's locks means reading all keys, which is wasted while nobody looks.
        sceneProperty().subscribe(() -> model.factsOf(Optional.empty()));
        visibleProperty().subscribe(() -> model.factsOf(Optional.empty()));
    }

    private void arrange(boolean isOpened) {
        boolean hadFocus = details.isFocusWithin();
        if (isOpened) {
            belowTable.getChildren().clear();
            setCenter(details);
            details.setVisible(true);
            details.requestFocus();
        } else {
            setCenter(split);
            belowTable.getChildren().setAll(details);
            Retranslation.translateTree(split);
            if (hadFocus) {
                table.requestFocus();
            }
        }
    }

    private void pressed(KeyEvent event) {
        if (event.getCode() == KeyCode.ESCAPE) {
            model.closeOpened();
        } else if (event.getCode() == KeyCode.ENTER && table.isFocused()) {
            model.shownClient().ifPresent(model::open);
            event.consume();
        } else if (Shortcut.FORCE_RELEASE.matches(event)) {
            details.forceRelease();
        }
    }

    @Override
    public void accept(Frame frame) {
        table.accept(frame);
        details.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        model.updateClients(clocks.paceNanos());
        table.tick(nowNanos);
        // An export refreshes this tab while it is hidden.
        if (isVisible() && getScene() != null) {
            details.tick(nowNanos);
        }
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(
                new Exportable.Table("by-client", () -> model.clients.sheet(AccountColumns.BY_CLIENT, now.get())));
    }
}
