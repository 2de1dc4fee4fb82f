package io.ticketing.app.operations.analysis.account;

import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.ledger.Plausible;
import io.ticketing.app.operations.analysis.locks.EndedSpan;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.observer.proto.UsualKey;
import io.ticketing.observer.proto.UsualRound;
import io.ticketing.protocol.Key;
import java.util.HashMap;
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
    private final Set<String> regulars = BoundedMap.newSet(MAX_HOSTS, true);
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

    void write(UsualEntry.Builder entry) {
        ofAll.forJournal().ifPresent(entry::setRound);
        regulars.stream().sorted().forEachOrdered(entry::addHosts);
    }

    /** Unlike {@link #of}, this does not count as a use of the keys. */
    Map<Key, UsualRound> keysForJournal() {
        Map<Key, UsualRound> regular = new HashMap<>();
        byKey.forEach((key, own) -> own.forJournal().ifPresent(round -> regular.put(key, round)));
        return regular;
    }

    /** Takes the rounds of all keys only from an entry that is about all of them. */
    void recall(UsualEntry entry, boolean isWhole, long observedSinceNanos) {
        entry.getHostsList().stream().limit(MAX_HOSTS).forEach(regulars::add);
        if (isWhole && entry.hasRound()) {
            ofAll.recall(entry.getRound(), observedSinceNanos);
        }
        entry.getKeysList().stream()
                .filter(UsualKey::hasRound)
                .limit(MAX_KEYS)
                .forEach(one -> Plausible.key(one.getKey())
                        .ifPresent(key ->
                                byKey.computeIfAbsent(key, Rounds::new).recall(one.getRound(), observedSinceNanos)));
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
