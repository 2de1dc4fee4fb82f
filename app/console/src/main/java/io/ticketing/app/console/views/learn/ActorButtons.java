package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.Toolbar;
import io.ticketing.app.console.kit.TypingGuard;
import io.ticketing.app.learn.lessons.statements.Move;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.property.BooleanProperty;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

/** The buttons with which each actor sends a request. They stand in columns, below the actors on the stage. */
final class ActorButtons extends HBox {
    private static final List<Move.Kind> COMMON = List.of(Move.Kind.ACQUIRE, Move.Kind.TRY, Move.Kind.RELEASE);
    private static final List<Move.Kind> RARE =
            List.of(Move.Kind.ACQUIRE_BRIEFLY, Move.Kind.DISCONNECT, Move.Kind.WRITE);

    private final Texts texts = Texts.forPackageOf(ActorButtons.class);
    private final Map<Move, BooleanProperty> disabled = new HashMap<>();
    private final Consumer<Move> make;

    ActorButtons(Consumer<Move> make) {
        this.make = make;
        getStyleClass().add("actor-buttons");
        Demonstration.ACTORS.forEach(actor -> getChildren().add(column(actor)));
    }

    /** A plain row would ask its columns how high they are at their preferred width, which is 0. */
    @Override
    protected double computePrefHeight(double width) {
        double each = width < 0
                ? -1
                : Math.floor((width - snappedLeftInset() - snappedRightInset())
                        / getChildren().size());
        return snappedTopInset() + getChildren().getFirst().prefHeight(each) + snappedBottomInset();
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    private Node column(String actor) {
        List<Button> buttons =
                COMMON.stream().map(kind -> button(kind.by(actor))).toList();
        VBox column =
                Panes.column("actor-column", 0, row(buttons.get(0), buttons.get(1)), row(buttons.get(2), menu(actor)));
        // Equal widths keep each column below its actor.
        column.setMinWidth(0);
        column.setPrefWidth(0);
        HBox.setHgrow(column, Priority.ALWAYS);
        return column;
    }

    /** A toolbar wraps where the column is too narrow for both. */
    private static Node row(Node... parts) {
        return new Toolbar(parts);
    }

    private Button button(Move move) {
        Button button = TypingGuard.protect(Buttons.of(idOf(move), "", () -> make.accept(move)));
        Retranslation.bind(button.textProperty(), () -> texts.text("move." + move.kind()));
        Retranslation.bind(button.accessibleTextProperty(), () -> texts.text("move.by." + move.kind(), move.actor()));
        button.setTooltip(new Tooltip());
        button.getTooltip().textProperty().bind(button.accessibleTextProperty());
        button.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(button, Priority.ALWAYS);
        disabled.put(move, button.disableProperty());
        return button;
    }

    private MenuButton menu(String actor) {
        MenuButton menu = TypingGuard.protect(new MenuButton());
        menu.setId(actor + "-more");
        menu.setPopupSide(Side.TOP);
        Retranslation.bind(menu.accessibleTextProperty(), () -> texts.text("move.more", actor));
        for (Move.Kind kind : RARE) {
            MenuItem item = new MenuItem();
            item.setId(idOf(kind.by(actor)));
            Retranslation.bind(
                    item.textProperty(),
                    () -> texts.text("move." + kind, Formats.duration(Duration.ofSeconds(Move.BRIEF_LEASE_SECONDS))));
            item.setOnAction(_ -> make.accept(kind.by(actor)));
            disabled.put(kind.by(actor), item.disableProperty());
            menu.getItems().add(item);
        }
        return menu;
    }

    private static String idOf(Move move) {
        return move.actor() + "-" + move.kind().name().toLowerCase(Locale.ROOT);
    }

    void enable(Predicate<Move> isAllowed) {
        disabled.forEach((move, isDisabled) -> isDisabled.set(!isAllowed.test(move)));
    }
}
