package io.ticketing.app.ui.connect;

import io.ticketing.app.intent.Intent;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.words.Texts;
import java.util.function.Consumer;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.materialdesign2.MaterialDesignF;
import org.kordamp.ikonli.materialdesign2.MaterialDesignM;

/** What there is to look at without any server: a sandbox, a cluster of this machine, a guided tour. */
final class TryOut extends VBox {
    private final Texts texts;
    private final Consumer<Intent> intents;
    private final Button tour;

    TryOut(Texts texts, Consumer<Intent> intents) {
        this.texts = texts;
        this.intents = intents;
        getStyleClass().add("card");
        Label title = new Label(texts.text("sandbox.title"), Icons.of(MaterialDesignF.FLASK_OUTLINE));
        title.getStyleClass().add("strip-title");
        tour = new Button(texts.text("tour.begin"), Icons.of(MaterialDesignM.MAP_MARKER_PATH));
        tour.setId("tour-begin");
        getChildren()
                .addAll(
                        title,
                        hint("sandbox.text"),
                        button("sandbox-load", "sandbox.load", new Intent.StartSandbox(true)),
                        button("sandbox-quiet", "sandbox.quiet", new Intent.StartSandbox(false)),
                        hint("cluster.text"),
                        button("cluster-start", "cluster.start", new Intent.StartLocalCluster()),
                        tour);
    }

    private Label hint(String name) {
        return Labels.wrapped(texts.text(name), "hint");
    }

    private Button button(String id, String name, Intent wish) {
        Button button = new Button(texts.text(name));
        button.setId(id);
        button.setOnAction(_ -> intents.accept(wish));
        return button;
    }

    void offerTour(Runnable begin) {
        tour.setOnAction(_ -> begin.run());
    }
}
