package io.ticketing.app.operations.analysis.free;

import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.ReportedKey;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The locks for whose end somebody waits.
 *
 * @param client if present, only its holds and waits count
 * @param inState if present, keeps those of the taken keys that count, such as the ones with waiters
 */
public record Selection(
        Predicate<Key> keys, Optional<Subject.OfClient> client, Optional<UnaryOperator<List<ReportedKey>>> inState) {
    /** Selects a key, a pattern or a client. Nothing else can be free. */
    public static Optional<Selection> of(Subject subject) {
        return switch (subject) {
            case Subject.OfKey(Key key) -> Optional.of(new Selection(key::equals, Optional.empty(), Optional.empty()));
            case Subject.OfPattern(KeyPattern pattern) ->
                Optional.of(new Selection(pattern::matches, Optional.empty(), Optional.empty()))
                        .filter(_ -> !pattern.equals(PatternAccounts.OTHERS));
            case Subject.OfClient client ->
                Optional.of(new Selection(_ -> true, Optional.of(client), Optional.empty()));
            case Subject.OfOwner _, Subject.OfConnection _ -> Optional.empty();
        };
    }
}
