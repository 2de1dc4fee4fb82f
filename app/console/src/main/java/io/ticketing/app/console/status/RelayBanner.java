package io.ticketing.app.console.status;

import io.ticketing.app.console.kit.MessageBanner;
import io.ticketing.app.console.kit.Retranslation;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.ObservedRelay;
import java.util.Optional;
import org.kordamp.ikonli.materialdesign2.MaterialDesignT;

/** Says above every view that the console sees only the traffic through a relay. It is hidden for other servers. */
public final class RelayBanner extends MessageBanner {
    private Optional<ObservedRelay> shown = Optional.empty();

    public RelayBanner() {
        super("relay-banner", MaterialDesignT.TRANSIT_CONNECTION_HORIZONTAL);
        Retranslation.onLanguageChange(this, this::show);
    }

    public void accept(ConsoleState state) {
        Optional<ObservedRelay> relay = ObservedRelay.of(state.nodes());
        if (!relay.equals(shown)) {
            shown = relay;
            show();
        }
    }

    private void show() {
        setMessage(shown.map(relay -> Texts.localized(relay.notice())).orElse(""));
    }
}
