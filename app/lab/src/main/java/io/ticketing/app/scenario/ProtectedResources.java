package io.ticketing.app.scenario;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;

/**
 * Simulates resources that use fencing: they reject a write whose token is lower than the highest that they have seen.
 */
final class ProtectedResources {
    private final Map<String, Long> highest = new HashMap<>();

    /**
     * Performs the step's write to a simulated resource. The result is empty if the fencing token that the step needs
     * has not been granted yet.
     */
    Optional<WriteResult> write(Step.Write step, GrantedTokens tokens) {
        OptionalLong token = tokens.tokenFor(step);
        if (token.isEmpty()) {
            return Optional.empty();
        }
        long seen = highest.merge(step.resource(), token.getAsLong(), BinaryOperator.maxBy(Long::compareUnsigned));
        return Optional.of(new WriteResult(step, token.getAsLong(), seen));
    }
}
