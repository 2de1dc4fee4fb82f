package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.RequestEntry;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;

/** Says in the details that the console holds the selected key or waits for it. It is hidden for any other key. */
public final class OwnKeyPane extends HBox {
    private final Texts texts = Texts.forPackageOf(OwnKeyPane.class);
    private final OwnRequests requests;
    private final Label sentence = Labels.paragraph("");
    private final OwnRequestButton button;

    public OwnKeyPane(OwnRequests requests) {
        this.requests = requests;
        button = new OwnRequestButton(requests::end);
        setId("own-key");
        setHgrow(sentence, Priority.ALWAYS);
        getChildren().addAll(sentence, button);
        managedProperty().bind(visibleProperty());
        setVisible(false);
    }

    /** Shows the request for the selected key as it stands at the given time. */
    public void tick(long nowNanos) {
        Optional<RequestEntry> own = requests.ofSelectedKey();
        setVisible(own.isPresent());
        own.ifPresent(entry -> {
            sentence.setText(requests.describe(entry, texts.text("own.this"), nowNanos));
            button.show(entry, sentence.getText());
        });
    }
}
