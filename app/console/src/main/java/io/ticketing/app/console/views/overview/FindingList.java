package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.VBox;

/** Shows findings as cards that are updated in place. It shows the first page of findings, and more on request. */
final class FindingList extends VBox {
    static final int PAGE = 10;

    private final Texts texts = Texts.forPackageOf(FindingList.class);
    private final OverviewRoutes routes;
    private final LongSupplier paceNanos;
    private final int firstPage;
    private final FindingOrder order = new FindingOrder();
    private final RecentInteraction interaction = new RecentInteraction();
    private final VBox cards = new VBox();
    private final Hyperlink more = new Hyperlink();
    private Map<Long, FindingCard> cardsById = Map.of();
    private int limit;
    private Runnable showAgain = () -> {};

    /**
     * Creates the list.
     *
     * @param firstPage how many findings to show until the user asks for more
     * @param heading the nodes to show above the cards
     */
    FindingList(String id, int firstPage, OverviewRoutes routes, LongSupplier paceNanos, Node... heading) {
        this.routes = routes;
        this.firstPage = firstPage;
        this.limit = firstPage;
        this.paceNanos = paceNanos;
        more.setId(id + "-more");
        more.getStyleClass().add("link");
        more.setOnAction(_ -> showMore());
        setId(id);
        getStyleClass().add("finding-list");
        cards.getStyleClass().add("finding-list");
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        more.managedProperty().bind(more.visibleProperty());
        addEventFilter(MouseEvent.MOUSE_MOVED, _ -> interaction.note(paceNanos.getAsLong()));
        addEventFilter(MouseEvent.MOUSE_PRESSED, _ -> interaction.note(paceNanos.getAsLong()));
        addEventFilter(ScrollEvent.SCROLL, _ -> interaction.note(paceNanos.getAsLong()));
        getChildren().addAll(heading);
        getChildren().addAll(cards, more);
    }

    void show(List<Finding> findings, OverviewSnapshot snapshot) {
        showAgain = () -> show(findings, snapshot);
        if (findings.isEmpty()) {
            limit = firstPage;
        }
        long nowNanos = paceNanos.getAsLong();
        Map<Long, FindingCard> next = new LinkedHashMap<>();
        for (FindingOrder.Entry entry : order.arrange(findings, interaction.isRecent(nowNanos), nowNanos)
                .subList(0, Math.min(limit, findings.size()))) {
            FindingCard card = cardsById.get(entry.id());
            if (card == null) {
                card = new FindingCard(entry.finding(), snapshot, routes);
            }
            card.show(entry.finding(), snapshot);
            next.put(entry.id(), card);
        }
        cardsById = next;
        ItemLists.update(cards.getChildren(), List.copyOf(next.values()));
        int hidden = findings.size() - next.size();
        more.setVisible(hidden > 0);
        more.setText(texts.text("more", Math.min(hidden, PAGE), findings.size()));
        setVisible(!findings.isEmpty());
    }

    void showFigures(long nowNanos) {
        cardsById.values().forEach(card -> card.showFigures(nowNanos));
    }

    private void showMore() {
        limit += PAGE;
        showAgain.run();
    }
}
