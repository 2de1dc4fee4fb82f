package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import java.util.function.IntConsumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** Says which rows a page of the past shows, and turns it. It is invisible while there is only one page. */
final class PastPager extends HBox {
    private final Texts texts = Texts.forPackageOf(PastPager.class);
    private final Label position = Labels.uncut("", "hint");
    private final IntConsumer turn;
    private final Button previous =
            Buttons.icon("past-previous", texts.text("past.previous"), MaterialDesignC.CHEVRON_LEFT, () -> turn(-1));
    private final Button next =
            Buttons.icon("past-next", texts.text("past.next"), MaterialDesignC.CHEVRON_RIGHT, () -> turn(1));

    PastPager(IntConsumer turn) {
        this.turn = turn;
        List.of(previous, next).forEach(button -> button.getStyleClass().add("flat"));
        getStyleClass().add("past-pager");
        getChildren().addAll(position, previous, next);
    }

    void show(int from, int to, int all) {
        setVisible(to - from < all);
        position.setText(texts.text("past.position", Formats.count(from + 1L), Formats.count(to), Formats.count(all)));
        previous.setDisable(from == 0);
        next.setDisable(to == all);
    }

    private void turn(int pages) {
        turn.accept(pages);
        // A disabled button would lose the focus to whatever comes next.
        if ((pages > 0 ? next : previous).isDisabled()) {
            (pages > 0 ? previous : next).requestFocus();
        }
    }
}
