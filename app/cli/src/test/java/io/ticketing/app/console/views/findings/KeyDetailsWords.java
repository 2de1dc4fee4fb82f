package io.ticketing.app.console.views.findings;

import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.protocol.Key;
import java.util.Optional;

/** Gives tests in other packages what a key's details say about its incident, without a window. */
public final class KeyDetailsWords {
    private KeyDetailsWords() {}

    public static Optional<String> total(CurrentFindings findings, Key key) {
        Subject subject = new Subject.OfKey(key);
        return findings.incidentOf(Optional.of(subject), findings.about(subject))
                .map(findings.rows()::total);
    }

    /** Returns the cause that the details name while the key has no finding. */
    public static Optional<String> cause(CurrentFindings findings, Key key) {
        Optional<Subject> subject = Optional.of(new Subject.OfKey(key));
        return findings.incidentOf(subject, Optional.empty()).map(incident -> findings.causeIn(incident, subject));
    }
}
