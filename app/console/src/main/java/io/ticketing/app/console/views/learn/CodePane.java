package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.learn.lessons.code.ClientLanguage;
import io.ticketing.app.learn.lessons.run.StepReport;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.List;
import javafx.scene.layout.VBox;

/** Shows the lesson's latest step as code, in each programming language that has a client library. */
final class CodePane extends VBox {
    private final Texts texts = Texts.forPackageOf(CodePane.class);

    CodePane() {
        super(3);
        getStyleClass().add("scenario-steps");
    }

    void show(List<StepReport> done) {
        getChildren().clear();
        if (done.isEmpty()) {
            getChildren().add(Labels.paragraph(texts.text("code.begin"), "hint"));
            return;
        }
        for (ClientLanguage language : ClientLanguage.values()) {
            getChildren()
                    .addAll(
                            Labels.paragraph(texts.text("code." + language), "exchange-part"),
                            Labels.paragraph(new StepCodeFormatter(language).of(done), "client-code"));
        }
    }
}
