package io.ticketing.app.console.views.overview;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Links;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

/** A paragraph whose keys, patterns and clients are links. It takes no space while it has no text. */
final class LinkedParagraph extends TextFlow {
    private static final Pattern SPACE_IN_DURATION =
            Pattern.compile("(?<=\\d) (?=(ms|s|min|h|d)\\b)|(?<=\\d (min|h|d)) (?=\\d\\d (s|min|h)\\b)");

    private LinkedText shown = LinkedText.EMPTY;

    LinkedParagraph(String styleClass) {
        getStyleClass().addAll("linked-paragraph", styleClass);
        setVisible(false);
        managedProperty().bind(visibleProperty());
    }

    /** Keeps the links while they lead to the same subjects, so that none loses the focus when a number changes. */
    void show(LinkedText next) {
        if (next.equals(shown)) {
            return;
        }
        if (!subjectsOf(next).equals(subjectsOf(shown))) {
            getChildren()
                    .setAll(next.parts().stream().map(LinkedParagraph::nodeFor).toList());
        }
        shown = next;
        for (int index = 0; index < next.parts().size(); index++) {
            Node node = getChildren().get(index);
            (node instanceof Hyperlink link ? link.textProperty() : ((Text) node).textProperty())
                    .set(withWholeDurations(next.parts().get(index).text()));
        }
        setAccessibleText(next.plain());
        setVisible(!next.parts().isEmpty());
    }

    /** Keeps a line from breaking in a duration such as "311 ms" or "1 min 08 s". */
    static String withWholeDurations(String sentences) {
        return SPACE_IN_DURATION.matcher(sentences).replaceAll("\u00a0");
    }

    private static List<Optional<Subject>> subjectsOf(LinkedText text) {
        return text.parts().stream().map(LinkedText.Part::subject).toList();
    }

    private static Node nodeFor(LinkedText.Part part) {
        Node node =
                part.subject().<Node>map(subject -> Links.to("", () -> subject)).orElseGet(Text::new);
        node.getStyleClass().add(part.subject().isPresent() ? Labels.CUT_IN_MIDDLE : "words");
        return node;
    }
}
