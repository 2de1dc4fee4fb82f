package io.ticketing.app.console.shell.tour;

import javafx.scene.Node;

/**
 * A stop of the tour.
 *
 * @param id identifies the stop's title and text in the resource strings
 * @param part the node that the stop explains and highlights
 * @param arrive navigates to that node
 */
public record TourStep(String id, Node part, Runnable arrive) {}
