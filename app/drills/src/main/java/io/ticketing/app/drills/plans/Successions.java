package io.ticketing.app.drills.plans;

import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Remembers when each client began to use each pattern, to tell work that has moved on from work that has died. */
final class Successions {
    private final Map<User, Start> starts = new HashMap<>();

    private record User(int client, KeyPattern pattern) {}

    private record Start(long nanos, boolean isFrequent) {}

    /** Notes an acquire, and whether its pattern has been asked for often. The same one may be noted again. */
    void note(int client, KeyPattern pattern, Wait acquire, boolean isFrequent) {
        starts.merge(
                new User(client, pattern),
                new Start(acquire.startNanos(), isFrequent),
                (one, other) ->
                        new Start(Math.min(one.nanos(), other.nanos()), one.isFrequent() || other.isFrequent()));
    }

    /**
     * Returns whether the client began with new keys instead of asking for this pattern again. Those must look like its
     * siblings, or be real work that follows a grant, because an error path takes new keys too.
     *
     * @param last the last acquire of the pattern
     * @param gap how long after the end of that acquire the next one was due
     */
    boolean isReplaced(int client, KeyPattern pattern, Wait last, Duration gap, long nowNanos) {
        long dueNanos = last.endNanos().orElse(nowNanos) + gap.toNanos();
        return dueNanos < nowNanos
                && starts.entrySet().stream()
                        .filter(start -> start.getKey().client() == client
                                && start.getValue().nanos() > last.startNanos()
                                && start.getValue().nanos() <= dueNanos)
                        .anyMatch(start -> areSiblings(pattern, start.getKey().pattern())
                                || (last.outcome() == WaitOutcome.GRANTED
                                        && start.getValue().isFrequent()));
    }

    private static boolean areSiblings(KeyPattern one, KeyPattern other) {
        return !parent(one).isEmpty() && parent(one).equals(parent(other));
    }

    /** Returns the text before the last separator, or empty text if there is no separator. */
    private static String parent(KeyPattern pattern) {
        String text = pattern.text();
        for (int at = text.length() - 1; at > 0; at--) {
            if (KeyPattern.SEPARATORS.indexOf(text.charAt(at)) >= 0) {
                return text.substring(0, at);
            }
        }
        return "";
    }
}
