package io.ticketing.app.console.views.cluster;

import io.ticketing.app.drills.application.ClientLanes;
import io.ticketing.app.drills.run.Lab;
import io.ticketing.app.drills.run.LabStatus;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import javafx.scene.layout.Region;

/** Puts a menu of faults beside each lane of the local cluster's chart. */
final class FaultColumn extends Region {
    private final DoubleSupplier chartEm;
    private final Map<String, FaultMenu> menusById = new HashMap<>();

    /** The middle of each menu's lane in the chart's ems, from top to bottom. */
    private Map<FaultMenu, Double> middles = Map.of();

    private int shownNodes;

    FaultColumn(DoubleSupplier chartEm) {
        this.chartEm = chartEm;
        getStyleClass().add("fault-column");
        setMinWidth(USE_PREF_SIZE);
        managedProperty().bind(visibleProperty());
    }

    void show(Lab lab, int leaderSlot, ApplicationTimeline application) {
        Map<FaultMenu, Double> next = new LinkedHashMap<>();
        LabStatus status = lab.status();
        int nodes = status.observers().size();
        if (nodes != shownNodes) {
            // A node's menu lists the links to all other nodes.
            shownNodes = nodes;
            menusById.clear();
        }
        for (int slot = 0; slot < nodes; slot++) {
            FaultMenu menu = menusById.computeIfAbsent("faults-node-" + slot, FaultMenu::new);
            menu.showNode(lab, status, slot, slot == leaderSlot);
            next.put(menu, LanesRenderer.middleOfNode(slot));
        }
        for (ClientLanes.Lane lane : application.lanes()) {
            int client = lane.client().id();
            FaultMenu menu = menusById.computeIfAbsent("faults-client-" + client, FaultMenu::new);
            menu.showClient(lab, lane, application.shown().activity().faultsOf(client));
            next.put(menu, LanesRenderer.middleOfClient(nodes, lane.row()));
        }
        if (!next.equals(middles)) {
            middles = next;
            replaceMenus(List.copyOf(next.keySet()));
        }
    }

    /** The remaining menus are left in place, so that they stay open and keep the keyboard focus. */
    private void replaceMenus(List<FaultMenu> menus) {
        menusById.values().retainAll(menus);
        getChildren().retainAll(menus);
        for (FaultMenu menu : menus) {
            if (!getChildren().contains(menu)) {
                getChildren().add(menus.indexOf(menu), menu);
            }
        }
        requestLayout();
    }

    @Override
    protected double computePrefWidth(double height) {
        return snappedLeftInset()
                + getChildren().stream()
                        .mapToDouble(menu -> menu.prefWidth(-1))
                        .max()
                        .orElse(0);
    }

    @Override
    protected void layoutChildren() {
        middles.forEach((menu, middle) -> {
            menu.autosize();
            menu.relocate(snappedLeftInset(), snapPositionY(middle * chartEm.getAsDouble() - menu.getHeight() / 2));
        });
    }
}
