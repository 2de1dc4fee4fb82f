package io.ticketing.history;

import io.ticketing.history.Violation.Rule;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the violations that a grant and one other operation prove. A grant lasts at least until a client starts to
 * release it, or until one lease length after its acquire was called. Before then, the grant's keys must not be granted
 * again, and its token must not be reported as not current.
 */
final class HolderRules {
    private final OperationIndex index;
    private final long slackNanos;
    private final List<Violation> found = new ArrayList<>();

    HolderRules(OperationIndex index, long slackNanos) {
        this.index = index;
        this.slackNanos = slackNanos;
    }

    List<Violation> violations() {
        oneHolderAtATime();
        index.grants().forEach(this::staysUntilItsEnd);
        releasedOnce();
        releasedByItsHolder();
        return found;
    }

    private void oneHolderAtATime() {
        Set<List<RecordedGrant>> seen = new HashSet<>();
        grantsByKey().forEach((key, grants) -> {
            grants.sort(Comparator.comparing(RecordedGrant::token, Long::compareUnsigned));
            for (int i = 1; i < grants.size(); i++) {
                if (seen.add(grants.subList(i - 1, i + 1))) {
                    endsBefore(grants.get(i - 1), grants.get(i), key);
                }
            }
        });
    }

    private Map<Key, List<RecordedGrant>> grantsByKey() {
        Map<Key, List<RecordedGrant>> grants = new HashMap<>();
        for (RecordedGrant grant : index.grants()) {
            for (Key key : grant.keys().keys()) {
                grants.computeIfAbsent(key, ignored -> new ArrayList<>()).add(grant);
            }
        }
        return grants;
    }

    private void endsBefore(RecordedGrant holder, RecordedGrant next, Key key) {
        if (holder.token() != next.token() && next.acquire().returnNanos() < holder.endsNotBefore(slackNanos)) {
            found.add(new Violation(
                    Rule.TWO_HOLDERS,
                    Problem.of("check.holders", tokenText(next), key, tokenText(holder)),
                    List.of(holder.acquire(), next.acquire())));
        }
    }

    private void staysUntilItsEnd(RecordedGrant grant) {
        index.releases(grant.token(), grant.keys(), Outcome.NotCurrent.class).stream()
                .filter(refused -> grant.acquire().isBefore(refused))
                .filter(refused -> refused.returnNanos() < grant.endsNotBefore(slackNanos))
                .findFirst()
                .ifPresent(refused -> found.add(new Violation(
                        Rule.GRANT_LOST,
                        Problem.of("check.lost", tokenText(grant)),
                        List.of(grant.acquire(), refused))));
    }

    private void releasedOnce() {
        index.releasesByToken().forEach((token, releases) -> {
            List<Operation> carriedOut = successful(releases);
            if (carriedOut.size() > 1) {
                found.add(new Violation(
                        Rule.RELEASED_TWICE,
                        Problem.of("check.released", OperationText.token(token)),
                        carriedOut.subList(0, 2)));
            }
        });
    }

    private void releasedByItsHolder() {
        Set<Long> granted = new HashSet<>();
        index.grants().forEach(grant -> granted.add(grant.token()));
        index.releasesByToken().forEach((token, releases) -> {
            if (!granted.contains(token)) {
                successful(releases).forEach(this::grantedToSomebodyUnknown);
            }
        });
    }

    private void grantedToSomebodyUnknown(Operation release) {
        boolean possible = index.acquiresOf(release.request().keys().first()).stream()
                .anyMatch(acquire -> acquire.isUnknown()
                        && acquire.request().keys().equals(release.request().keys())
                        && acquire.callNanos() <= release.returnNanos());
        if (!possible) {
            found.add(new Violation(Rule.RELEASED_UNGRANTED, Problem.of("check.ungranted"), List.of(release)));
        }
    }

    private static List<Operation> successful(List<Operation> releases) {
        return releases.stream()
                .filter(release -> release.outcome() instanceof Outcome.Released)
                .toList();
    }

    private static String tokenText(RecordedGrant grant) {
        return OperationText.token(grant.token());
    }
}
