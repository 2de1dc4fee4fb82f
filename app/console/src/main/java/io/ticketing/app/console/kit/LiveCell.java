package io.ticketing.app.console.kit;

import io.ticketing.app.operations.analysis.client.Subject;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import javafx.scene.Node;
import javafx.scene.control.TableCell;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseButton;
import javafx.scene.text.Text;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.Ikon;

/**
 * A cell of a {@link LiveTable}. It reads its row again on each periodic refresh instead of listening for changes. Use
 * it only on the JavaFX thread.
 */
public final class LiveCell<R> extends TableCell<R, R> {
    static final double HINT_WIDTH = 420;

    private final LongSupplier nanoTime;
    private final DoubleConsumer needed;
    private Renderer<R> renderer = (_, _) -> {};
    private @Nullable Tooltip hint;
    private @Nullable Object hinted;
    private @Nullable SwitchingIcon icon;

    /** Fills one cell with a row's state at the given time. */
    @FunctionalInterface
    public interface Renderer<R> {
        void render(R row, long nowNanos);
    }

    /** Creates a cell that reports to {@code needed} how many pixels its whole content takes. */
    LiveCell(LongSupplier nanoTime, DoubleConsumer needed) {
        this.needed = needed;
        this.nanoTime = nanoTime;
        // Rows have a fixed height and position their cells themselves. A managed cell would ask its row for a layout
        // whenever its text changes, and JavaFX then rebuilds and repaints every row of the table.
        setManaged(false);
    }

    /** Only the text is the link, so that a click beside it still selects the row. */
    void linkTo(Function<R, Optional<Subject>> subject) {
        getStyleClass().add("linked");
        setOnMouseClicked(event -> {
            if (event.getButton() == MouseButton.PRIMARY && event.getTarget() instanceof Text && getItem() != null) {
                subject.apply(getItem()).ifPresent(found -> {
                    event.consume();
                    Links.open(this, found);
                });
            }
        });
    }

    void renderWith(Renderer<R> next) {
        renderer = next;
    }

    @Override
    protected void updateItem(@Nullable R row, boolean empty) {
        super.updateItem(row, empty);
        if (row == null || empty) {
            setText(null);
            setGraphic(null);
            hinted = null;
            setTooltip(null);
        } else {
            Node before = getGraphic();
            renderer.render(row, nanoTime.getAsLong());
            if (before != null || getGraphic() != null) {
                // A cell gets its row during the layout, which is too late for the usual pass of styles.
                applyCss();
            }
        }
    }

    void render(long nowNanos) {
        R row = getItem();
        if (row != null && getScene() != null) {
            renderer.render(row, nowNanos);
        }
    }

    /** Shows an icon next to the text, or removes the icon if {@code ikon} is null. */
    public void icon(@Nullable Ikon ikon, String styleClass) {
        if (ikon == null) {
            setGraphic(null);
            return;
        }
        if (icon == null) {
            icon = new SwitchingIcon();
        }
        icon.show(ikon, styleClass);
        setGraphic(icon);
    }

    /**
     * Sets the cell's tooltip, or removes it if the text is empty.
     *
     * @param about the subject of the tooltip; the text is computed again only when the subject changes
     */
    public void hint(Object about, Supplier<String> words) {
        if (!about.equals(hinted)) {
            hinted = about;
            String text = words.get();
            setTooltip(text.isEmpty() ? null : tooltipWith(text));
        }
    }

    /**
     * Reuses one tooltip for all rows. A new tooltip on each update would be replaced before its show delay had passed.
     */
    private Tooltip tooltipWith(String text) {
        if (hint == null) {
            hint = new Tooltip();
            hint.setWrapText(true);
            hint.setMaxWidth(HINT_WIDTH);
            hint.setShowDelay(Duration.millis(400));
        }
        hint.setText(text);
        return hint;
    }

    boolean isHintShowing() {
        return hint != null && hint.isShowing();
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        // The table keeps spare rows invisible, with the content that they last had.
        if (!isEmpty() && getTableRow().isVisible()) {
            needed.accept(snappedLeftInset() + contentWidth() + snappedRightInset());
        }
    }

    private double contentWidth() {
        double graphic = getGraphic() == null ? 0 : Math.ceil(getGraphic().prefWidth(-1));
        if (getText() == null || getText().isEmpty()) {
            return graphic;
        }
        return Fonts.width(getText(), getFont()) + (graphic > 0 ? graphic + getGraphicTextGap() : 0) + 1;
    }
}
