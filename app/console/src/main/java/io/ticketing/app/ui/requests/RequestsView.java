package io.ticketing.app.ui.requests;

import io.ticketing.app.export.Exportable;
import io.ticketing.app.export.Instants;
import io.ticketing.app.fx.Frame;
import io.ticketing.app.intent.Intent;
import io.ticketing.app.names.Names;
import io.ticketing.app.state.RequestEntry;
import io.ticketing.app.ui.kit.EmptyView;
import io.ticketing.app.ui.kit.Ems;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.kit.View;
import io.ticketing.app.words.Texts;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignS;

/** Acquire and release by hand: the forms, and each request with its state, its reply in words and its bytes. */
public final class RequestsView extends BorderPane implements View {
    private final Texts texts = Texts.beside(RequestsView.class);
    private final Consumer<Intent> intents;
    private final AcquirePane acquire;
    private final ReleasePane release;
    private final Names names;
    private final VBox list = Panes.column("request-cards", 0);
    private final EmptyView nothing = new EmptyView(MaterialDesignS.SWAP_HORIZONTAL, texts, "list.none");
    private final Button clear = new Button(texts.text("clear"));
    private final Map<Long, RequestCard> cards = new HashMap<>();
    private List<RequestEntry> shown = List.of();
    private Consumer<Intent.Release> typedReleases;

    /**
     * A view whose wishes go to {@code intents}.
     *
     * @param owners chooses the owner of an acquire where none is typed
     */
    public RequestsView(Consumer<Intent> intents, Names names, LongSupplier owners) {
        this.names = names;
        this.intents = intents;
        this.typedReleases = intents::accept;
        this.acquire = new AcquirePane(intents, owners);
        this.release = new ReleasePane(typed -> typedReleases.accept(typed));
        getStyleClass().add("requests-view");
        setLeft(forms());
        setCenter(requests());
    }

    private Node forms() {
        Label title = Labels.of(texts.text("title"), "view-title");
        VBox forms = Panes.column("form-pane", 12, title, acquire, release);
        Ems.prefWidth(forms, 320);
        return Panes.scrolling(forms);
    }

    private Node requests() {
        clear.setDisable(true);
        clear.setOnAction(_ -> intents.accept(new Intent.ClearRequests()));
        HBox bar = Panes.bar(Labels.title(texts.text("list")), Panes.spacer(), clear);
        list.setSpacing(8);
        ScrollPane scroll = new ScrollPane(list);
        scroll.setFitToWidth(true);
        scroll.setId("request-list");
        StackPane center = new StackPane(nothing, scroll);
        scroll.visibleProperty().bind(nothing.visibleProperty().not());
        BorderPane pane = new BorderPane(center);
        pane.setTop(bar);
        return pane;
    }

    /** Hands typed releases to this, which asks the operator first if the lock is somebody else's. */
    public void releaseThrough(Consumer<Intent.Release> guard) {
        typedReleases = guard;
    }

    /** Empties the keys and the token that were typed. */
    public void clearForms() {
        acquire.clear();
        release.clear();
    }

    /** Fills the form with a key, and puts the cursor where it goes on. */
    public void prepareAcquire(Optional<Key> key) {
        // When it is shown for the first time, the form joins the scene only with the skin of what scrolls it.
        applyCss();
        acquire.prepare(key);
    }

    @Override
    public List<Exportable> exports(Supplier<Instants> now) {
        return List.of(new Exportable.Table("requests", () -> new RequestColumns()
                .sheet(shown.stream().flatMap(entry -> entry.parts().stream()).toList(), now.get())));
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged value is the same object, and a large one.
    @Override
    public void accept(Frame frame) {
        if (frame.state().requests() == shown) {
            return;
        }
        shown = frame.state().requests();
        nothing.setVisible(shown.isEmpty());
        clear.setDisable(shown.stream().allMatch(RequestEntry::isRunning));
        cards.keySet().retainAll(shown.stream().map(RequestEntry::id).toList());
        list.getChildren().setAll(shown.stream().map(this::cardOf).toList());
    }

    private RequestCard cardOf(RequestEntry entry) {
        RequestCard card = cards.computeIfAbsent(entry.id(), _ -> new RequestCard(entry, names, intents));
        card.show(entry);
        return card;
    }

    @Override
    public void tick(long nowNanos) {
        cards.values().forEach(card -> card.tick(nowNanos));
    }
}
