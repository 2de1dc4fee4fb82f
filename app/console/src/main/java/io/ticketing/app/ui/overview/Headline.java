package io.ticketing.app.ui.overview;

import io.ticketing.app.names.Names;
import io.ticketing.app.ui.kit.Icons;
import io.ticketing.app.ui.kit.Labels;
import io.ticketing.app.ui.kit.Panes;
import io.ticketing.app.ui.names.ContactPane;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.css.PseudoClass;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import org.kordamp.ikonli.javafx.FontIcon;
import org.kordamp.ikonli.materialdesign2.MaterialDesignA;
import org.kordamp.ikonli.materialdesign2.MaterialDesignC;
import org.kordamp.ikonli.materialdesign2.MaterialDesignH;

/** The worst finding in large letters, whom to call about it, and the next few below; each leads on. */
final class Headline extends HBox {
    private static final int SHOWN = 3;

    private final Texts texts = Texts.beside(Headline.class);
    private final FontIcon icon = Icons.of(MaterialDesignH.HELP_CIRCLE_OUTLINE, "headline-icon");
    private final List<Hyperlink> sentences =
            Stream.generate(Hyperlink::new).limit(SHOWN).toList();
    private final Label more = Labels.paragraph("", "muted");
    private final ContactPane contact;
    private final VBox contactPlace;
    private final Destinations destinations;

    Headline(Names names, Destinations destinations) {
        this.destinations = destinations;
        this.contact = new ContactPane(names);
        this.contactPlace = new VBox(contact);
        getStyleClass().add("headline");
        for (Hyperlink sentence : sentences) {
            sentence.getStyleClass().add("finding");
            sentence.setWrapText(true);
            sentence.setMinHeight(USE_PREF_SIZE);
            sentence.managedProperty().bind(sentence.visibleProperty());
        }
        sentences.getFirst().setId("overview-sentence");
        contactPlace.managedProperty().bind(contactPlace.visibleProperty());
        VBox lines = Panes.column("headline-lines", 3, sentences.getFirst(), contactPlace, more);
        lines.getChildren().addAll(2, sentences.subList(1, SHOWN));
        setHgrow(lines, Priority.ALWAYS);
        getChildren().addAll(icon, lines);
    }

    void show(List<Finding> findings) {
        Finding worst = findings.getFirst();
        for (Finding.Severity severity : Finding.Severity.values()) {
            pseudoClassStateChanged(
                    PseudoClass.getPseudoClass(severity.name().toLowerCase(Locale.ROOT)), severity == worst.severity());
        }
        icon.setIconCode(
                switch (worst.severity()) {
                    case CALM -> MaterialDesignC.CHECK_CIRCLE;
                    case UNKNOWN -> MaterialDesignH.HELP_CIRCLE_OUTLINE;
                    case WRONG -> MaterialDesignA.ALERT;
                });
        for (int i = 0; i < SHOWN; i++) {
            Optional<Finding> finding = findings.stream().skip(i).findFirst();
            Hyperlink sentence = sentences.get(i);
            sentence.setVisible(finding.isPresent());
            sentence.setText(finding.map(Finding::sentence).orElse(""));
            sentence.setOnAction(_ -> finding.ifPresent(one -> one.follow().accept(destinations)));
        }
        more.setText(findings.size() > SHOWN ? texts.text("more", findings.size() - SHOWN) : "");
        worst.keys().stream().findFirst().ifPresent(key -> contact.show(worst.holderAddress(), key));
        contactPlace.setVisible(!worst.keys().isEmpty() && contact.isVisible());
    }
}
