package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.ItemLists;
import io.ticketing.app.console.kit.RecentInteraction;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import javafx.scene.control.Hyperlink;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;
import javafx.scene.layout.VBox;

/** Shows open incidents and active findings as cards that are updated in place. It shows the first page, and more on request. */
final class FindingList extends VBox {
    private static final int PAGE = 10;

    private final Texts texts = Texts.forPackageOf(FindingList.class);
    private final OverviewRoutes routes;
    private final LongSupplier paceNanos;
    private final FindingOrder order = new FindingOrder();
    private final RecentInteraction interaction = new RecentInteraction();
    private final VBox cards = new VBox();
    private final Hyperlink more = new Hyperlink();
    private Map<Long, FindingCard> cardsById = Map.of();
    private int limit = PAGE;
    private List<Object> ranking = List.of();
    private Runnable showAgain = () -> {};

    FindingList(String id, OverviewRoutes routes, LongSupplier paceNanos) {
        this.routes = routes;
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
        getChildren().addAll(cards, more);
    }

    void show(OverviewSnapshot snapshot, HeadlineSentence headline) {
        showAgain = () -> show(snapshot, headline);
        List<Trouble> troubles = snapshot.troubles();
        List<Finding> findings = troubles.stream().map(Trouble::finding).toList();
        IdentityHashMap<Finding, Trouble> byFinding = new IdentityHashMap<>();
        troubles.forEach(trouble -> byFinding.put(trouble.finding(), trouble));
        if (findings.isEmpty()) {
            limit = PAGE;
        }
        List<Object> ranks = List.of(
                snapshot.linked(),
                troubles.stream().map(trouble -> trouble.urgency(snapshot)).toList());
        if (!ranks.equals(ranking)) {
            ranking = ranks;
            order.sortSoon();
        }
        long nowNanos = paceNanos.getAsLong();
        Map<Long, FindingCard> next = new LinkedHashMap<>();
        for (FindingOrder.Entry entry : order.arrange(findings, interaction.isRecent(nowNanos), nowNanos)
                .subList(0, Math.min(limit, findings.size()))) {
            Trouble trouble = Objects.requireNonNull(byFinding.get(entry.finding()));
            FindingCard card = cardsById.get(entry.id());
            if (card == null) {
                card = new FindingCard(trouble, snapshot, routes);
            }
            card.show(trouble, snapshot, next.isEmpty() ? headline.on(trouble) : HeadlineSentence.NONE);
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

    /** Returns the card of an open incident, and shows further pages until it is among them. */
    Optional<FindingCard> cardOf(String incidentId) {
        while (true) {
            Optional<FindingCard> found = cardsById.values().stream()
                    .filter(card -> card.isOfIncident(incidentId))
                    .findFirst();
            if (found.isPresent() || !more.isVisible()) {
                return found;
            }
            showMore();
        }
    }

    private void showMore() {
        limit += PAGE;
        showAgain.run();
    }
}
