package io.ticketing.app.scenario;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;

/** Resources that refuse a write with a token lower than the highest they have seen: what a fencing token is for. */
final class ProtectedResources {
    private final Map<String, Long> highest = new HashMap<>();

    /** Writes with the token that the step shows; empty when it has none. */
    Optional<WriteResult> write(Step.Write step, GrantedTokens tokens) {
        OptionalLong token = tokens.tokenFor(step);
        if (token.isEmpty()) {
            return Optional.empty();
        }
        long seen = highest.merge(step.resource(), token.getAsLong(), BinaryOperator.maxBy(Long::compareUnsigned));
        return Optional.of(new WriteResult(step, token.getAsLong(), seen));
    }
}
