package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Fleet;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.WireVersion;
import java.util.List;

/** The protocol version of an application, and how its processes are spread over hosts. */
record Platform(WireVersion wire, Fleet fleet) {
    static Platform any(KeyUse use, Dice dice) {
        boolean servesRequests = use == KeyUse.MUTEX || use == KeyUse.MARKER;
        return new Platform(
                dice.oneOf(List.of(WireVersion.values())),
                dice.oneOf(
                        servesRequests ? Fleet.PROCESSES : List.of(Fleet.OWN_HOSTS, Fleet.OWN_HOSTS, Fleet.ONE_HOST)));
    }
}
