package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.RecentTouch;
import io.ticketing.app.ui.kit.ShownLists;
import io.ticketing.app.ui.kit.ThemeColours;
import io.ticketing.app.words.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.VBox;

/** Shows findings as cards that are updated in place. It shows the first page of findings, and more on request. */
final class FindingList extends VBox {
    private static final int PAGE = 10;

    private final Texts texts = Texts.beside(FindingList.class);
    private final Destinations destinations;
    private final LongSupplier paceNanos;
    private final ThemeColours colours = new ThemeColours();
    private final FindingOrder order = new FindingOrder();
    private final RecentTouch touch = new RecentTouch();
    private final VBox cards = new VBox();
    private final Button more;
    private Map<Long, FindingCard> cardsById = Map.of();
    private int limit = PAGE;
    private Runnable showAgain = () -> {};

    /**
     * Creates the list.
     *
     * @param heading the nodes to show above the cards
     */
    FindingList(String id, Destinations destinations, LongSupplier paceNanos, Node... heading) {
        this.destinations = destinations;
        this.paceNanos = paceNanos;
        this.more = Buttons.of(id + "-more", "", this::showMore);
        setId(id);
        getStyleClass().add("finding-list");
        cards.getStyleClass().add("finding-list");
        setMinHeight(USE_PREF_SIZE);
        setVisible(false);
        managedProperty().bind(visibleProperty());
        more.managedProperty().bind(more.visibleProperty());
        addEventFilter(MouseEvent.MOUSE_MOVED, _ -> touch.note(paceNanos.getAsLong()));
        addEventFilter(ScrollEvent.SCROLL, _ -> touch.note(paceNanos.getAsLong()));
        getChildren().addAll(heading);
        getChildren().addAll(colours.node(), cards, more);
    }

    void show(List<Finding> findings, Situation situation) {
        showAgain = () -> show(findings, situation);
        if (findings.isEmpty()) {
            limit = PAGE;
        }
        long nowNanos = paceNanos.getAsLong();
        Map<Long, FindingCard> next = new LinkedHashMap<>();
        for (FindingOrder.Entry entry :
                order.arrange(findings, touch.lasts(nowNanos), nowNanos).subList(0, Math.min(limit, findings.size()))) {
            FindingCard card = cardsById.get(entry.id());
            if (card == null) {
                card = new FindingCard(entry.finding(), situation, destinations, colours);
            }
            card.show(entry.finding(), situation);
            next.put(entry.id(), card);
        }
        cardsById = next;
        ShownLists.update(cards.getChildren(), List.copyOf(next.values()));
        int hidden = findings.size() - next.size();
        more.setVisible(hidden > 0);
        more.setText(texts.text("more", Math.min(hidden, PAGE), findings.size()));
        setVisible(!findings.isEmpty());
    }

    private void showMore() {
        limit += PAGE;
        showAgain.run();
    }
}
