package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.console.kit.Ems;
import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry.Frame;
import io.ticketing.protocol.Field;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableDoubleValue;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows the bytes of one protocol frame field by field, each with its name and decoded value. */
public final class FrameLine extends HBox {
    /** The width taken by padding, gaps and a scroll bar. */
    private static final double MARGIN_WIDTH = 44;
    /** The width of one byte, which is two digits and a space. */
    private static final double BYTE_EMS = 1.85;

    private static final String UNKNOWN_BYTES = "·· ·· ·· ·· ·· ·· ·· ··";

    private final Texts texts = Texts.forPackageOf(FrameLine.class);
    private final Set<Field> unknownFields;

    /** Shows a frame that the console has sent or received. {@code width} is the width of the container. */
    public FrameLine(Frame frame, ObservableDoubleValue width) {
        this(frame, width, frame.sent() ? "bytes.sent" : "bytes.received", Set.of());
    }

    private FrameLine(Frame frame, ObservableDoubleValue width, String directionKey, Set<Field> unknownFields) {
        super(8);
        this.unknownFields = unknownFields;
        Label direction = Labels.of(texts.text(directionKey), "hint");
        Ems.minWidth(direction, 76);
        FlowPane fields = new FlowPane(12, 4);
        // By default, the pane would be at least as wide as the preferred width of its widest field.
        fields.setMinWidth(0);
        FrameField.of(frame).forEach(field -> fields.getChildren().add(cell(field, fields)));
        // Give the pane its available width, or it computes its height for a narrower one.
        fields.prefWrapLengthProperty()
                .bind(Bindings.createDoubleBinding(
                        () -> Math.max(120, width.get() - direction.getWidth() - MARGIN_WIDTH),
                        width,
                        direction.widthProperty()));
        getChildren().addAll(direction, fields);
    }

    /** Shows a frame that was rebuilt from a server's decision, which does not tell whether the reply has arrived. */
    public static FrameLine rebuilt(Frame frame, ObservableDoubleValue width, boolean hasRequestId) {
        return new FrameLine(
                frame,
                width,
                frame.sent() ? "bytes.request" : "bytes.reply",
                hasRequestId ? Set.of() : Set.of(Field.REQUEST_ID));
    }

    private Node cell(FrameField field, FlowPane place) {
        boolean told = !unknownFields.contains(field.name());
        Label hex = Labels.of("", "hex");
        // Insert the line breaks here, because a FlowPane does not give a label the height for text that wraps.
        hex.textProperty()
                .bind(Bindings.createStringBinding(
                        () -> inLines(told ? field.hex() : UNKNOWN_BYTES, (int)
                                (place.getPrefWrapLength() / (hex.getFont().getSize() * BYTE_EMS))),
                        place.prefWrapLengthProperty(),
                        hex.fontProperty()));
        Label meaning = Labels.of(
                String.join(
                        " ", texts.text("field." + field.name()), told ? field.value() : texts.text("field.untold")),
                "hex-meaning");
        VBox cell = new VBox(hex, meaning);
        cell.maxWidthProperty().bind(place.prefWrapLengthProperty());
        return cell;
    }

    /** Breaks hex text into lines of the given number of bytes, but of at least four. */
    static String inLines(String hex, int bytes) {
        int letters = 3 * Math.max(4, bytes);
        return IntStream.iterate(0, from -> from < hex.length(), from -> from + letters)
                .mapToObj(from -> hex.substring(from, Math.min(hex.length(), from + letters))
                        .strip())
                .collect(Collectors.joining("\n"));
    }
}
