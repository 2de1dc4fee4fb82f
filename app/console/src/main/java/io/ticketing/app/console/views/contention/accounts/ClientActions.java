package io.ticketing.app.console.views.contention.accounts;

import io.ticketing.app.operations.analysis.client.Subject;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;

/**
 * What the operator can do with a client.
 *
 * @param forceRelease opens the force-release dialog for the keys that a host holds
 * @param whyNoRelease the reason why no key at all can be released, or an empty string
 */
public record ClientActions(Consumer<Subject.OfAddress> forceRelease, ObservableValue<String> whyNoRelease) {}
