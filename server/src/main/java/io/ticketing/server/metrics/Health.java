package io.ticketing.server.metrics;

import java.util.List;
import java.util.stream.Stream;

/**
 * Whether a server is well, with the reasons if not. Immutable.
 *
 * @param reasons sentences for people; empty when all is well
 * @param warnings sentences of what needs an operator soon; they leave the server well
 */
record Health(List<String> reasons, List<String> warnings) {
    Health {
        reasons = List.copyOf(reasons);
        warnings = List.copyOf(warnings);
    }

    /** Without warnings. */
    Health(List<String> reasons) {
        this(reasons, List.of());
    }

    /** The reasons and warnings of both. */
    Health and(Health other) {
        return new Health(
                Stream.concat(reasons.stream(), other.reasons.stream()).toList(),
                Stream.concat(warnings.stream(), other.warnings.stream()).toList());
    }

    boolean isWell() {
        return reasons.isEmpty();
    }
}
