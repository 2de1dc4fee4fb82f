package io.ticketing.server.metrics;

import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a health check. Immutable.
 *
 * @param reasons messages that explain why the server is unhealthy; empty if it is healthy
 * @param warnings messages about conditions that need attention soon but do not make the server unhealthy
 */
public record Health(List<String> reasons, List<String> warnings) {
    public Health {
        reasons = List.copyOf(reasons);
        warnings = List.copyOf(warnings);
    }

    /** Creates a result without warnings. */
    public Health(List<String> reasons) {
        this(reasons, List.of());
    }

    /** Combines the reasons and warnings of both results. */
    Health and(Health other) {
        return new Health(
                Stream.concat(reasons.stream(), other.reasons.stream()).toList(),
                Stream.concat(warnings.stream(), other.warnings.stream()).toList());
    }

    boolean isHealthy() {
        return reasons.isEmpty();
    }
}
