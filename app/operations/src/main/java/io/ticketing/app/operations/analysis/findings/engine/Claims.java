package io.ticketing.app.operations.analysis.findings.engine;

import io.ticketing.app.operations.analysis.account.Cut;
import io.ticketing.protocol.Key;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Which finding explains which harm. Each harm is explained once: a finding claims the keys and the cuts of the account
 * whose harm it explains, and the checks that come after it look only at the rest. This class is not thread-safe.
 */
public final class Claims {

    private final Map<Key, Symptom> byKey = new HashMap<>();
    private final Map<Cut, Symptom> byCut = new HashMap<>();

    public void claim(Key key, Symptom cause) {
        byKey.putIfAbsent(key, cause);
    }

    public void claim(Cut cut, Symptom cause) {
        byCut.putIfAbsent(cut, cause);
    }

    /** Returns the finding that explains why the present holder of this key is in the way. */
    Optional<Symptom> ofKey(Key key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Returns the finding that explains the harm of this cut, or of the pattern that it is part of. */
    public Optional<Symptom> ofCut(Cut cut) {
        return Optional.ofNullable(byCut.get(cut)).or(() -> Optional.ofNullable(byCut.get(cut.patternAccount())));
    }

    int claimedKeys() {
        return byKey.size();
    }
}
