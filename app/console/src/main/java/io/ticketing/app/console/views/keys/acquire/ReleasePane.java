package io.ticketing.app.console.views.keys.acquire;

import io.ticketing.app.console.views.actions.requests.ReleaseForm;
import io.ticketing.app.console.views.keys.KeysViewModel;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.ReleaseRisk;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.TextField;

/** The form for releasing a key by its token. It offers the newest token that the console was granted for the key. */
final class ReleasePane extends RequestPane {
    private final KeysViewModel keys;
    private final RequestForecast forecast;
    private final Consumer<Intent.Release> sent;
    private final TextField token = new TextField();
    private String offered = "";

    ReleasePane(
            String firstKey,
            KeysViewModel keys,
            RequestForecast forecast,
            Consumer<RequestKind> switchTo,
            Consumer<Intent.Release> sent) {
        super(RequestKind.RELEASE, firstKey);
        this.keys = keys;
        this.forecast = forecast;
        this.sent = sent;
        token.getStyleClass().add("mono");
        offerOwnToken();
        key.textProperty().addListener((_, _, _) -> offerOwnToken());
        assemble(keys.state(), switchTo, labelled("token", token, this::tokenProblem));
    }

    private void offerOwnToken() {
        if (token.getText().equals(offered)) {
            offered = keys.state().requests().stream()
                    .filter(entry -> entry.grantedLock().isPresent()
                            && entry.key().text().equals(KeyText.ofField(key.getText())))
                    .findFirst()
                    .map(entry -> Formats.unsigned(entry.fencingToken()))
                    .orElse("");
            token.setText(offered);
        }
    }

    private Optional<String> tokenProblem() {
        return problemIf(!token.getText().isEmpty() && typed().fencingToken().isEmpty(), "problem.token")
                .or(() -> problemIf(isForced() && node().isPresent(), "problem.node"));
    }

    private ReleaseForm typed() {
        return new ReleaseForm(key.getText(), token.getText());
    }

    private boolean isForced() {
        return typed().intent(node())
                .map(keys::riskOf)
                .filter(ReleaseRisk.OTHER_CLIENT::equals)
                .isPresent();
    }

    @Override
    void refresh() {
        send.setText(texts.text(isForced() ? "send.force" : "send.release"));
        super.refresh();
    }

    @Override
    void submit() {
        typed().intent(node()).ifPresent(sent);
    }

    @Override
    String forecast() {
        return forecast.of(typed(), node());
    }

    @Override
    boolean isComplete() {
        return typed().intent(node()).isPresent();
    }
}
