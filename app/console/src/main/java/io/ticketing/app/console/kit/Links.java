package io.ticketing.app.console.kit;

import io.ticketing.app.operations.analysis.client.Subject;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.scene.Node;
import javafx.scene.control.Hyperlink;

/**
 * Leads from a key, a pattern or a client to its details, wherever it appears. The request travels up to the window, so
 * a view need not know which other view shows those details. Use this class only on the JavaFX thread.
 */
public final class Links {
    private static final EventType<Opening> OPEN = new EventType<>(Event.ANY, "OPEN_DETAILS");

    private static final class Opening extends Event {
        private final Subject subject;

        Opening(Subject subject) {
            super(OPEN);
            this.subject = subject;
        }
    }

    private Links() {}

    /** Asks the window that contains this node for the details of a subject. */
    public static void open(Node from, Subject subject) {
        from.fireEvent(new Opening(subject));
    }

    /** Creates a link to whatever the subject is when the link is followed. */
    public static Hyperlink to(String text, Supplier<Subject> subject) {
        Hyperlink link = new Hyperlink(text);
        link.setMnemonicParsing(false);
        link.getStyleClass().add("link");
        link.setOnAction(_ -> open(link, subject.get()));
        return link;
    }

    /** Sets what happens when a link below this node is followed. */
    public static void follow(Node root, Consumer<Subject> navigation) {
        root.addEventHandler(OPEN, opening -> {
            opening.consume();
            navigation.accept(opening.subject);
        });
    }
}
