package io.ticketing.app.console.views.keys.forcerelease;

import io.ticketing.app.console.kit.Labels;
import io.ticketing.app.console.kit.NamedValue;
import io.ticketing.app.operations.analysis.HoldFacts;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.columns.UseFormatter;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.observer.ReportedKey;
import java.util.Objects;
import java.util.Optional;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/** The facts about one hold that change while the force-release dialog is open. */
final class HoldFactsPane extends VBox {
    private final Texts texts = Texts.forPackageOf(HoldFactsPane.class);
    private final HoldFormatter formatter = new HoldFormatter();
    private final UseFormatter uses = new UseFormatter();
    private final Label use = Labels.note("force-use");
    private final Label held = Labels.note("force-held");
    private final Label lease = Labels.note("force-lease");
    private final Label active = Labels.note("force-active");
    private final Label waiters = Labels.note("force-waiters");

    HoldFactsPane() {
        getStyleClass().add("hold-facts");
        managedProperty().bind(visibleProperty());
        getChildren()
                .addAll(
                        new NamedValue(texts.text("column.use"), use),
                        new NamedValue(texts.text("column.held"), held),
                        new NamedValue(texts.text("column.lease"), lease),
                        new NamedValue(texts.text("active"), active),
                        new NamedValue(texts.text("column.waiters"), waiters));
    }

    /** Shows a key that has a holder. The facts are empty until the analysis has answered. */
    void show(ReportedKey key, Optional<HoldFacts> facts, ConsoleState state, long nowNanos) {
        KeyProfile profile = facts.map(HoldFacts::profile).orElse(KeyProfile.UNKNOWN);
        use.setText(uses.name(profile));
        held.setText(formatter.held(Objects.requireNonNull(key.holder()), profile, nowNanos));
        lease.setText(formatter.leaseLeft(key, state.nodes().isRelay(), nowNanos));
        active.setText(facts.map(known -> formatter.lastRequest(known, nowNanos))
                .orElseGet(() -> texts.text("state.unknown")));
        waiters.setText(formatter.waiters(key, state.undated(), nowNanos));
    }
}
