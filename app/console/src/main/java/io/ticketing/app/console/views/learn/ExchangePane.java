package io.ticketing.app.console.views.learn;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.Panes;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.console.views.actions.requests.FrameLine;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry.Frame;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

/**
 * Explains why a rule of the specification (such as A4) applied: the request, the state before and after, the reply,
 * and the bytes in both protocol versions.
 */
final class ExchangePane extends ScrollPane {
    private final Texts texts = Texts.forPackageOf(ExchangePane.class);
    private final MatrixFormatter formatter = new MatrixFormatter();
    private final VBox content = Panes.column("exchange", 6);
    private List<Exchange> shown = List.of();

    ExchangePane() {
        getStyleClass().add("exchange-pane");
        setContent(content);
        setFitToWidth(true);
        setHbarPolicy(ScrollBarPolicy.NEVER);
        showMessage(texts.text("exchange.begin"));
        Retranslation.onLanguageChange(this, () -> shown = List.of());
    }

    /** Shows a sentence instead of the explanations of requests and replies. */
    void showMessage(String sentence) {
        shown = List.of();
        content.getChildren().setAll(Labels.paragraph(sentence, "hint"));
    }

    void show(List<Exchange> exchanges) {
        if (exchanges.equals(shown)) {
            return;
        }
        shown = List.copyOf(exchanges);
        content.getChildren().clear();
        exchanges.forEach(this::add);
        setVvalue(0);
    }

    private void add(Exchange exchange) {
        content.getChildren()
                .addAll(
                        Labels.paragraph(
                                String.join(
                                        "  ",
                                        texts.text("row." + exchange.row() + ".id"),
                                        formatter.rowTitle(exchange.row())),
                                "exchange-title"),
                        Labels.paragraph(exchange.title(), "hint"));
        Stream.concat(exchange.frames().stream().map(Frame::wire), Stream.of(WireVersion.V0_3, WireVersion.V0_4))
                .distinct()
                .forEach(wire -> bytes(exchange, wire));
        content.getChildren()
                .add(new PartsGrid(
                        getWidth(),
                        List.of(
                                part("request", exchange.request()),
                                part("reply", exchange.reply()),
                                part("before", exchange.before()),
                                part("after", exchange.after()))));
    }

    private VBox part(String name, String text) {
        Label heading = Labels.of(texts.text("part." + name), "exchange-part");
        return new VBox(2, heading, Labels.paragraph(text, "exchange-text"));
    }

    private void bytes(Exchange exchange, WireVersion wire) {
        Map<Boolean, List<Frame>> byWire =
                exchange.frames().stream().collect(Collectors.partitioningBy(frame -> frame.wire() == wire));
        List<Frame> frames = byWire.getOrDefault(true, List.of());
        if (frames.size() < byWire.getOrDefault(false, List.of()).size()) {
            content.getChildren().add(Labels.paragraph(texts.text("unsaid." + wire), "hint"));
            return;
        }
        if (frames.isEmpty()) {
            return;
        }
        content.getChildren().add(Labels.of(texts.text("part.bytes", wire.label()), "exchange-part"));
        for (Frame frame : frames) {
            content.getChildren().add(FrameLine.rebuilt(frame, widthProperty(), exchange.hasRequestIds()));
        }
    }
}
