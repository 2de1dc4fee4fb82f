package io.ticketing.app.ui.overview;

import io.ticketing.app.fx.FxBridge;
import io.ticketing.app.fx.Ticker;
import io.ticketing.app.state.Target;
import io.ticketing.app.ui.kit.Buttons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.words.Formats;
import io.ticketing.app.words.Texts;
import java.util.function.ObjIntConsumer;
import javafx.geometry.Rectangle2D;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.MouseEvent;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;

/** The summary on a whole screen, to be read from across a room. A window of its own, so the console stays usable on another screen. */
final class Wall {
    /** It is laid out as if the screen had so many pixels, whatever it has. */
    private static final double WIDTH = 800;

    private static final double HEIGHT = 450;

    private Wall() {}

    /** Opens it on the screen of the console; see {@link OverviewView} for {@code dress}. */
    static void show(Window console, OverviewViewModel model, Destinations destinations, ObjIntConsumer<Scene> dress) {
        Texts texts = Texts.beside(Wall.class);
        Stage stage = new Stage();
        Label clock = Labels.of("", "strip-title");
        Summary summary = new Summary(
                model,
                destinations,
                clock,
                Buttons.icon("wall-close", texts.text("wall.close"), MaterialDesignF.FULLSCREEN_EXIT, stage::close));
        summary.setId("wall");
        // What a click leads to is in the console behind.
        summary.addEventFilter(MouseEvent.MOUSE_CLICKED, _ -> FxBridge.later(stage::close));
        Rectangle2D screen = Screen.getScreensForRectangle(
                        console.getX() + console.getWidth() / 2, console.getY() + console.getHeight() / 2, 1, 1)
                .stream()
                .findFirst()
                .orElse(Screen.getPrimary())
                .getBounds();
        Scene scene = new Scene(summary, screen.getWidth(), screen.getHeight());
        dress.accept(scene, (int) (100 * Math.min(screen.getWidth() / WIDTH, screen.getHeight() / HEIGHT)));
        scene.getAccelerators().put(new KeyCodeCombination(KeyCode.ESCAPE), stage::close);
        Ticker ticker = new Ticker(() -> 0);
        ticker.onTick(_ -> {
            if (!console.isShowing()) {
                stage.close();
            } else if (summary.refresh()) {
                Situation now = model.situation();
                // A clock that moves tells that the picture is not frozen.
                clock.setText(now.state().target().map(Target::name).orElse("") + "   "
                        + Formats.clockTime(now.now().nowWallMillis()));
            }
        });
        stage.setOnShown(_ -> ticker.start());
        stage.setOnHidden(_ -> ticker.stop());
        stage.setTitle(texts.text("wall"));
        stage.setScene(scene);
        stage.setX(screen.getMinX());
        stage.setY(screen.getMinY());
        stage.setFullScreenExitKeyCombination(KeyCombination.NO_MATCH);
        stage.setFullScreen(true);
        stage.show();
    }
}
