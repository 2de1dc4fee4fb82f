package io.ticketing.app.learn.lessons.run;

import io.ticketing.app.learn.lessons.Step;
import io.ticketing.app.learn.lessons.TokenChoice;
import io.ticketing.app.learn.simulation.SentRequest;
import io.ticketing.app.learn.simulation.StepEffect;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeySet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;

/**
 * Tracks the fencing tokens granted to each client in a scenario run, and the names that steps gave to those tokens.
 */
final class GrantedTokens {
    /** The error message for a step that needs a fencing token before one has been granted. */
    static final Problem NONE_YET = AppProblem.of("scenario.notyet");

    private record Entry(String actor, KeySet keys, long token) {}

    private final Map<SentRequest, String> names = new HashMap<>();
    private final Map<String, Long> named = new HashMap<>();
    private final List<Entry> granted = new ArrayList<>();
    private final BiPredicate<String, Long> hasReceived;
    private long highest;

    /** Creates an empty record. A client uses a token as its latest only if {@code hasReceived} says that it knows it. */
    GrantedTokens(BiPredicate<String, Long> hasReceived) {
        this.hasReceived = hasReceived;
    }

    /**
     * Sets or clears the name for the fencing token that this request will get. Clearing matters because the request
     * may equal one from the same client's earlier connection.
     */
    void expect(SentRequest request, Optional<String> name) {
        names.remove(request);
        name.ifPresent(given -> names.put(request, given));
    }

    /** Records a grant. Returns an error message if its fencing token is not higher than the previous one. */
    Optional<Problem> grant(StepEffect grant) {
        granted.add(new Entry(grant.actor(), grant.keys(), grant.fencingToken()));
        String name = grant.asked() == null ? null : names.get(grant.asked());
        if (name != null) {
            named.put(name, grant.fencingToken());
        }
        long before = highest;
        highest = grant.fencingToken();
        return Long.compareUnsigned(before, highest) < 0
                ? Optional.empty()
                : Optional.of(AppProblem.of(
                        "scenario.token.fell", Long.toUnsignedString(highest), Long.toUnsignedString(before)));
    }

    /** Returns the token that a release should send, or empty if it has not been granted yet. */
    OptionalLong tokenFor(Step.Release step) {
        return find(step.token(), step.actor(), Optional.of(step.keys()));
    }

    /** Returns the token that a read or a write should carry, or empty if it needs one that has not been granted yet. */
    OptionalLong tokenFor(Step.ResourceRequest step) {
        OptionalLong token = find(step.token(), step.actor(), Optional.empty());
        boolean needsNone = !step.fencing() && step.token() instanceof TokenChoice.Latest;
        return needsNone ? OptionalLong.of(token.orElse(0)) : token;
    }

    private OptionalLong find(TokenChoice choice, String actor, Optional<KeySet> keys) {
        return switch (choice) {
            case TokenChoice.Literal(long token) -> OptionalLong.of(token);
            case TokenChoice.Named(String name) ->
                named.containsKey(name) ? OptionalLong.of(named.get(name)) : OptionalLong.empty();
            case TokenChoice.Latest() -> latest(actor, keys);
        };
    }

    private OptionalLong latest(String actor, Optional<KeySet> keys) {
        return granted.reversed().stream()
                .filter(entry -> entry.actor().equals(actor) && hasReceived.test(actor, entry.token()))
                .filter(entry -> keys.map(entry.keys()::equals).orElse(true))
                .mapToLong(Entry::token)
                .findFirst();
    }
}
