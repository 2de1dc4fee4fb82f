package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.CutColumn;
import io.ticketing.app.console.kit.EmptyView;
import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.output.export.Exportable;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.RequestEntry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** Shows each request of this console with its status, and the form that releases a key by its token. */
public final class RequestsView extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(RequestsView.class);
    private final CutColumn cuts = new CutColumn();
    private final Consumer<Intent> intents;
    private final ReleasePane release;
    private final NameLookup lookup;
    private final VBox list = Panes.column("request-cards", 0);
    private final EmptyView nothing = new EmptyView(MaterialDesignS.SWAP_HORIZONTAL, texts, "list.none");
    private final Button clear;
    private final Map<Long, RequestCard> cards = new HashMap<>();
    private List<RequestEntry> shown = List.of();
    private Consumer<Intent.Release> typedReleases;

    /**
     * Creates the view.
     *
     * @param intents receives the operator's requests
     */
    public RequestsView(Consumer<Intent> intents, NameLookup lookup) {
        this.lookup = lookup;
        this.intents = intents;
        this.typedReleases = intents::accept;
        this.release = new ReleasePane(typed -> typedReleases.accept(typed));
        this.clear =
                Buttons.of("requests-clear", texts.text("clear"), () -> intents.accept(new Intent.ClearRequests()));
        clear.setDisable(true);
        getStyleClass().add("requests-view");
        setLeft(forms());
        setCenter(requests());
    }

    private Node forms() {
        VBox forms = Panes.column("request-forms", 0, release);
        Ems.prefWidth(forms, 310);
        return Panes.scrolling(forms);
    }

    private Node requests() {
        ScrollPane scroll = Panes.scrolling(list);
        scroll.setId("request-list");
        scroll.visibleProperty().bind(nothing.visibleProperty().not());
        return new StackPane(nothing, scroll);
    }

    /** Returns the buttons that the enclosing view shows in its toolbar. */
    public List<Button> toolbarButtons() {
        return List.of(clear);
    }

    /**
     * Routes typed releases through the given guard, which asks for confirmation if the lock belongs to another client.
     */
    public void releaseThrough(Consumer<Intent.Release> guard) {
        typedReleases = guard;
    }

    /** Clears the typed key and the typed token. */
    public void clearForm() {
        release.clear();
    }

    @Override
    public List<Exportable> exports(Supplier<ClockMapping> now) {
        return List.of(new Exportable.Table("requests", () -> new RequestColumns()
                .sheet(
                        shown.stream()
                                .flatMap(entry -> entry.singleRequests().stream())
                                .toList(),
                        now.get())));
    }

    @SuppressWarnings("ReferenceEquality") // The list is large, and is the same object while unchanged.
    @Override
    public void accept(Frame frame) {
        if (frame.state().requests() == shown) {
            return;
        }
        shown = frame.state().requests();
        nothing.setVisible(shown.isEmpty());
        clear.setDisable(shown.stream().allMatch(RequestEntry::isOpen));
        cards.keySet().retainAll(shown.stream().map(RequestEntry::id).toList());
        list.getChildren().setAll(shown.stream().map(this::cardOf).toList());
    }

    private RequestCard cardOf(RequestEntry entry) {
        RequestCard card = cards.computeIfAbsent(entry.id(), _ -> new RequestCard(entry, lookup, intents, cuts));
        card.show(entry);
        return card;
    }

    @Override
    public void tick(long nowNanos) {
        cards.values().forEach(card -> card.tick(nowNanos));
    }
}
