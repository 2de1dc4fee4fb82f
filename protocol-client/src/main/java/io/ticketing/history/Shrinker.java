package io.ticketing.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Leaves out operations while what is left is still impossible, until nothing more can be left out. A grant goes together
 * with all its releases, and those never without it: else what is left would lack the end of a holder, or the beginning.
 * A refused release goes by itself.
 */
final class Shrinker {
    private final Predicate<List<Operation>> isImpossible;

    Shrinker(Predicate<List<Operation>> isImpossible) {
        this.isImpossible = isImpossible;
    }

    /** Takes operations that are impossible together. */
    List<Operation> shrunk(Collection<Operation> operations) {
        List<List<Operation>> units = new ArrayList<>(units(operations));
        for (int size = units.size() / 2; size >= 1; size = size / 2) {
            while (dropped(units, size)) {}
        }
        return flat(units);
    }

    private static Collection<List<Operation>> units(Collection<Operation> operations) {
        Map<Object, List<Operation>> units = new LinkedHashMap<>();
        operations.forEach(operation -> units.computeIfAbsent(unitOf(operation), ignored -> new ArrayList<>())
                .add(operation));
        return units.values();
    }

    private static Object unitOf(Operation operation) {
        if (operation.outcome() instanceof Outcome.Granted granted) {
            return granted.fencingToken();
        }
        boolean mayEnd = operation.outcome() instanceof Outcome.Released || operation.isUnknown();
        return mayEnd && operation.request() instanceof Request.Release release ? release.fencingToken() : operation;
    }

    /** Drops runs of this many units where it can; whether it could. */
    private boolean dropped(List<List<Operation>> units, int size) {
        boolean any = false;
        for (int from = 0; from < units.size(); ) {
            List<List<Operation>> rest = new ArrayList<>(units);
            rest.subList(from, Math.min(units.size(), from + size)).clear();
            if (isImpossible.test(flat(rest))) {
                units.subList(from, Math.min(units.size(), from + size)).clear();
                any = true;
            } else {
                from += size;
            }
        }
        return any && units.size() > 1;
    }

    private static List<Operation> flat(List<List<Operation>> units) {
        return units.stream().flatMap(List::stream).toList();
    }
}
