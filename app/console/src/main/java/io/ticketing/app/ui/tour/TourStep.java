package io.ticketing.app.ui.tour;

import javafx.scene.Node;

/**
 * A stop of the tour.
 *
 * @param id names its title and text among the strings
 * @param part what it is about, and what is pointed at
 * @param arrive brings that part up
 */
public record TourStep(String id, Node part, Runnable arrive) {}
