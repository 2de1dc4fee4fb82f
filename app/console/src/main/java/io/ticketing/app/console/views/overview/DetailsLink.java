package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Icons;
import io.ticketing.app.operations.platform.words.Texts;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Hyperlink;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;

/** The link that opens and closes the details of the headline or of a finding. */
final class DetailsLink extends Hyperlink {
    private final Texts texts = Texts.forPackageOf(DetailsLink.class);
    private final FontIcon arrow = Icons.of(MaterialDesignC.CHEVRON_DOWN);
    private boolean isOpen;

    DetailsLink(String id, Runnable toggled) {
        setId(id);
        getStyleClass().add("link");
        setText(texts.text("details"));
        setAccessibleText(texts.text("details.show"));
        setGraphic(arrow);
        setContentDisplay(ContentDisplay.RIGHT);
        setMinWidth(USE_PREF_SIZE);
        setOnAction(_ -> {
            isOpen = !isOpen;
            arrow.setIconCode(isOpen ? MaterialDesignC.CHEVRON_UP : MaterialDesignC.CHEVRON_DOWN);
            setAccessibleText(texts.text(isOpen ? "details.hide" : "details.show"));
            toggled.run();
        });
    }

    boolean isOpen() {
        return isOpen;
    }
}
