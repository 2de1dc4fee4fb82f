package io.ticketing.app.scenario;

import io.ticketing.problem.Problem;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Resources that refuse a write with a token lower than the highest they have seen: what a fencing token is for. */
final class ProtectedResources {
    private final Map<String, Long> highest = new HashMap<>();

    /** Writes with the token that the step shows; a sentence when it has none, or when the answer is another than expected. */
    Optional<Problem> write(Step.Write step, GrantedTokens tokens) {
        OptionalLong token = tokens.tokenFor(step);
        if (token.isEmpty()) {
            return Optional.of(GrantedTokens.NONE_YET);
        }
        boolean accepted = write(step.resource(), token.getAsLong());
        return accepted == step.accepted()
                ? Optional.empty()
                : Optional.of(ExpectationCheck.problem(word(step.accepted()), word(accepted)));
    }

    private static String word(boolean accepted) {
        return accepted ? "accepted" : "rejected";
    }

    private boolean write(String resource, long token) {
        long seen = highest.getOrDefault(resource, 0L);
        boolean accepted = Long.compareUnsigned(token, seen) >= 0;
        if (accepted) {
            highest.put(resource, token);
        }
        return accepted;
    }
}
