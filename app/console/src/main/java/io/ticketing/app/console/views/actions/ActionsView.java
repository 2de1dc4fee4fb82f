package io.ticketing.app.console.views.actions;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Segments;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.actions.audit.AuditView;
import io.ticketing.app.console.views.actions.requests.RequestsView;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

/**
 * Shows either the requests sent from this console or the audit file, as the user chooses. Use it only on the JavaFX
 * thread.
 */
public final class ActionsView extends BorderPane implements View {
    private final ObjectProperty<Part> part = new SimpleObjectProperty<>(Part.REQUESTS);
    private final RequestsView requests;
    private final AuditView audit;

    private enum Part {
        REQUESTS,
        AUDIT
    }

    /** Creates the view, which starts with the requests. */
    public ActionsView(RequestsView requests, AuditView audit, Node acquireButton) {
        this.requests = requests;
        this.audit = audit;
        Texts texts = Texts.forPackageOf(ActionsView.class);
        Toolbar bar = new Toolbar(
                Labels.of(texts.text("title"), "view-title"),
                Segments.of("actions", one -> texts.text("part." + one), part),
                Panes.spacer());
        addButtons(bar, requests, List.of(acquireButton));
        addButtons(bar, requests, requests.toolbarButtons());
        addButtons(bar, audit, audit.toolbarButtons());
        setTop(bar);
        StackPane both = new StackPane(requests, audit);
        both.setMinSize(0, 0);
        both.setAlignment(Pos.TOP_LEFT);
        setCenter(both);
        requests.visibleProperty().bind(part.isEqualTo(Part.REQUESTS));
        audit.visibleProperty().bind(part.isEqualTo(Part.AUDIT));
    }

    /** Adds the buttons of a part, which appear only while that part is visible. */
    private static void addButtons(Toolbar bar, Node owner, List<? extends Node> buttons) {
        for (Node button : buttons) {
            button.visibleProperty().bind(owner.visibleProperty());
            button.managedProperty().bind(button.visibleProperty());
            bar.getChildren().add(button);
        }
    }

    @Override
    public void showPart(String formerId) {
        part.set(formerId.equals("audit") ? Part.AUDIT : Part.REQUESTS);
    }

    @Override
    public void accept(Frame frame) {
        requests.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        if (requests.isVisible()) {
            requests.tick(nowNanos);
        }
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        List<View> views = audit.isVisible() ? List.of(audit, requests) : List.of(requests, audit);
        return views.stream().flatMap(view -> view.exports(now).stream()).toList();
    }
}
