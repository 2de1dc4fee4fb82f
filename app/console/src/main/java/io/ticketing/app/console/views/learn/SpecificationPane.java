package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.fx.Frame;
import io.ticketing.app.console.kit.Buttons;
import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.console.kit.Inputs;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.kit.View;
import io.ticketing.app.console.views.events.EventsViewModel;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.binding.BooleanBinding;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.BorderPane;
import org.jspecify.annotations.Nullable;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignP;

/**
 * Shows the rules of the specification with their live counts. The scenario of a rule plays in their place, because the
 * stage needs the whole view.
 */
final class SpecificationPane extends BorderPane implements View {
    private final Texts texts = Texts.forPackageOf(SpecificationPane.class);
    private final MatrixView matrix;
    private final Supplier<ScenarioPane> createPlayer;
    private @Nullable ScenarioPane player;

    /** Creates the pane. The player is created only when it is first needed, because it reads all scenarios. */
    SpecificationPane(EventsViewModel events, Supplier<ScenarioPane> createPlayer) {
        this.matrix = new MatrixView(events, row -> showPlayer().play(row));
        this.createPlayer = createPlayer;
        setMinSize(0, 0);
        matrix.setMinSize(0, 0);
        showMatrix();
        Inputs.acceptFiles(matrix, files -> showPlayer().open(files));
        // The part that is not shown is outside the scene, where a change of language would miss it.
        Retranslation.onLanguageChange(this, () -> Stream.<Node>concat(Stream.of(matrix), Stream.ofNullable(player))
                .forEach(Retranslation::translateTree));
    }

    /** Creates the button that leads from the rules to all scenarios, and back. */
    Button switchButton() {
        Button button = Buttons.of("learn-scenarios", "", () -> setCenter(isPlayerShown() ? matrix : player()));
        Retranslation.bind(
                button.textProperty(),
                () -> texts.text(isPlayerShown() ? "scenarios.leave" : "scenarios.all"),
                centerProperty());
        button.graphicProperty()
                .bind(centerProperty()
                        .map(_ -> Icons.of(
                                isPlayerShown() ? MaterialDesignA.ARROW_LEFT : MaterialDesignP.PLAYLIST_PLAY)));
        return button;
    }

    private boolean isPlayerShown() {
        return getCenter() instanceof ScenarioPane;
    }

    boolean isMatrixShown() {
        return !isPlayerShown();
    }

    BooleanBinding isCramped() {
        return matrix.isCramped();
    }

    void showMatrix() {
        setCenter(matrix);
    }

    private ScenarioPane showPlayer() {
        setCenter(player());
        return player();
    }

    private ScenarioPane player() {
        if (player == null) {
            player = createPlayer.get();
        }
        return player;
    }

    @Override
    public void accept(Frame frame) {
        matrix.accept(frame);
    }

    @Override
    public void tick(long nowNanos) {
        if (getCenter() instanceof View shown) {
            shown.tick(nowNanos);
        }
    }
}
