package io.ticketing.app.console.kit;

import io.ticketing.app.operations.platform.words.DistinctCuts;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.text.Text;
import org.jspecify.annotations.Nullable;

/**
 * Applies {@link DistinctCuts} to the visible cells of a column or a list whose texts are cut in the middle. It changes only what the
 * cells draw, so tooltips and screen readers still get the whole texts. Use it only on the JavaFX thread.
 */
public final class CutColumn {
    private final Map<Labeled, Cut> cuts = new WeakHashMap<>();
    private final Set<Labeled> laidOut = new HashSet<>();
    private final Runnable afterLayout = this::distinguish;
    private @Nullable Scene awaited;

    /** A cell's whole text, the cut that JavaFX has made of it, and the cut that is drawn. */
    private record Cut(String text, String plain, String shown) {}

    /** Cuts the cell's text in the middle, and compares it with the others after each frame in which it was laid out. */
    public void add(Labeled cell) {
        cell.getStyleClass().add(Labels.CUT_IN_MIDDLE);
        cell.needsLayoutProperty().subscribe((_, needsLayout) -> {
            if (!needsLayout && cell.getScene() != null) {
                laidOut.add(cell);
                awaitEndOfLayout(cell.getScene());
            }
        });
    }

    private void awaitEndOfLayout(Scene scene) {
        if (awaited == null) {
            awaited = scene;
            scene.addPostLayoutPulseListener(afterLayout);
        }
    }

    private void distinguish() {
        Objects.requireNonNull(awaited).removePostLayoutPulseListener(afterLayout);
        awaited = null;
        Map<Labeled, Cut> before = Map.copyOf(cuts);
        laidOut.forEach(this::note);
        laidOut.clear();
        // Spare rows have left the scene, and may have been cut for another width.
        cuts.keySet().removeIf(cell -> cell.getScene() == null);
        if (!cuts.equals(before)) {
            cutAgain();
        }
    }

    private void note(Labeled cell) {
        String shown = drawnBy(cell).map(Text::getText).orElse("");
        Cut known = cuts.get(cell);
        if (cell.getText() == null || !cell.isTextTruncated()) {
            cuts.remove(cell);
        } else if (known == null
                || !known.text().equals(cell.getText())
                || !known.shown().equals(shown)) {
            cuts.put(cell, new Cut(cell.getText(), shown, shown));
        }
    }

    private void cutAgain() {
        Map<String, String> distinct = DistinctCuts.of(cuts.values().stream()
                .collect(Collectors.toMap(
                        Cut::text, Cut::plain, BinaryOperator.minBy(Comparator.comparingInt(String::length)))));
        cuts.replaceAll((_, cut) -> new Cut(cut.text(), cut.plain(), distinct.getOrDefault(cut.text(), cut.plain())));
        cuts.forEach((cell, cut) -> drawnBy(cell).ifPresent(drawn -> drawn.setText(cut.shown())));
    }

    private static Optional<Text> drawnBy(Labeled cell) {
        return cell.getChildrenUnmodifiable().stream()
                .filter(child -> child instanceof Text && !child.equals(cell.getGraphic()))
                .map(Text.class::cast)
                .findFirst();
    }
}
