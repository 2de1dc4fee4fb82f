package io.ticketing.app.console.kit;

import java.util.List;
import javafx.geometry.Orientation;
import javafx.scene.Node;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.stage.Screen;

/**
 * The content of a dialog whose texts change while it is open, and whose controls must not move. The facts start at the
 * top, the form stays at the bottom, and the notes grow upwards from the form. The dialog keeps the size with which it
 * opened, so new notes take their room from the facts, which shrink and then scroll. Use this class only on the JavaFX thread.
 */
public final class SteadyContent extends Region {
    /** With its title and its buttons, the dialog then fits a window of 600 pixels at the default text size. */
    private static final double MAX_HEIGHT = 476;

    private static final double MOST_SHARE_OF_SCREEN = 0.96;
    private static final double LEAST_SHARE_OF_FACTS = 0.3;

    private final ScrollPane facts;
    private final ScrollPane notes;
    private final Region form;
    private final VBox noteColumn;

    /** An empty node that only converts the width and {@link #MAX_HEIGHT} to the current text size. */
    private final Region limit = new Region();

    /**
     * Creates the content. A fact that {@link VBox#setVgrow} lets grow takes the spare room. The width is in pixels at
     * the default text size.
     */
    public SteadyContent(double width, List<Node> facts, List<Node> notes, Region form) {
        this.noteColumn = Panes.column("steady-notes", 0, notes.toArray(Node[]::new));
        this.facts = Panes.scrolling(Panes.column("steady-facts", 0, facts.toArray(Node[]::new)));
        this.notes = Panes.scrolling(noteColumn);
        this.form = form;
        this.facts.setFitToHeight(true);
        Ems.prefWidth(limit, width);
        Ems.prefHeight(limit, MAX_HEIGHT);
        getStyleClass().add("steady-content");
        getChildren().addAll(limit, this.facts, this.notes, form);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computeMinHeight(double width) {
        return 0;
    }

    /** With large text, the dialog would otherwise open wider than the screen and then jump to its place. */
    @Override
    protected double computePrefWidth(double height) {
        double screen = Screen.getScreens().stream()
                .mapToDouble(each -> each.getVisualBounds().getWidth())
                .max()
                .orElseThrow();
        return Math.min(limit.prefWidth(-1), screen * MOST_SHARE_OF_SCREEN);
    }

    @Override
    protected double computePrefHeight(double width) {
        double inside = (width < 0 ? prefWidth(-1) : width) - snappedLeftInset() - snappedRightInset();
        double wanted = snappedTopInset()
                + heightOf(facts.getContent(), inside)
                + heightOf(noteColumn, inside)
                + heightOf(form, inside)
                + snappedBottomInset();
        return Math.min(wanted, heightOf(limit, inside));
    }

    private double heightOf(Node part, double width) {
        return part.isManaged() ? snapSizeY(part.prefHeight(width)) : 0;
    }

    @Override
    protected void layoutChildren() {
        double x = snappedLeftInset();
        double top = snappedTopInset();
        double width = getWidth() - x - snappedRightInset();
        double formHeight = heightOf(form, width);
        double rest = Math.max(0, getHeight() - top - snappedBottomInset() - formHeight);
        double notesHeight = Math.min(heightOf(noteColumn, width), snapSizeY(rest * (1 - LEAST_SHARE_OF_FACTS)));
        facts.resizeRelocate(x, top, width, rest - notesHeight);
        notes.resizeRelocate(x, top + rest - notesHeight, width, notesHeight);
        form.resizeRelocate(x, top + rest, width, formHeight);
    }
}
