package io.ticketing.history;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Minimises a counterexample by removing operations as long as no correct server could have produced the rest. A grant
 * and its releases are only removed together, because otherwise a holder would lose its start or its end. A refused
 * release can be removed alone.
 */
final class Shrinker {
    private final Predicate<List<Operation>> isImpossible;

    Shrinker(Predicate<List<Operation>> isImpossible) {
        this.isImpossible = isImpossible;
    }

    /**
     * Returns a minimal subset of the operations that no correct server could have produced. The same must be true of
     * all the given operations together.
     */
    List<Operation> shrink(Collection<Operation> operations) {
        List<List<Operation>> units = new ArrayList<>(units(operations));
        for (int size = units.size() / 2; size >= 1; size = size / 2) {
            while (removeRuns(units, size)) {}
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

    /**
     * Removes {@code size} consecutive groups of operations at a time, wherever the rest is still a counterexample.
     * Returns whether another pass may remove more.
     */
    private boolean removeRuns(List<List<Operation>> units, int size) {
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
