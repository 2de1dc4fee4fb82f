package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.protocol.Key;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The {@link Rounds} of a pattern, and of those of its keys that were used last. This class is not thread-safe. */
public final class PatternRounds {
    private static final int MAX_KEYS = 100;
    private static final int MAX_HOSTS = 200;

    private final Rounds ofAll;
    private final Map<Key, Rounds> byKey = new BoundedMap<>(MAX_KEYS, true);
    private final Set<String> regulars = Collections.newSetFromMap(new BoundedMap<>(MAX_HOSTS, true));
    private @Nullable Rounds displaced;

    PatternRounds(Key example) {
        ofAll = new Rounds(example);
    }

    void asked(Key key, Client client, long atNanos) {
        Rounds own = byKey.get(key);
        if (own != null && regulars.contains(client.host())) {
            own.regularAsked(atNanos);
        }
    }

    void holdEnded(Key key, EndedSpan hold, boolean wasAbandoned) {
        Rounds own = byKey.computeIfAbsent(key, Rounds::new);
        if (wasAbandoned) {
            own.abandoned(hold);
        } else if (!regulars.contains(hold.client().host()) && own.displaces(hold)) {
            displaced = displaced()
                    .filter(first -> first.isDisplacedAt(hold.span().fromNanos()))
                    .orElse(own);
        } else {
            regulars.add(hold.client().host());
            own.done(hold);
            ofAll.done(hold);
        }
    }

    void merge(PatternRounds other) {
        byKey.putAll(other.byKey);
        regulars.addAll(other.regulars);
    }

    public Rounds ofAll() {
        return ofAll;
    }

    public Optional<Rounds> of(Key key) {
        return Optional.ofNullable(byKey.get(key));
    }

    /** Returns the rounds of a key that a {@linkplain Rounds#newcomer newcomer} keeps from its regular clients. */
    public Optional<Rounds> displaced() {
        return Optional.ofNullable(displaced).filter(own -> own.newcomer().isPresent());
    }
}
