package io.ticketing.app.operations.state;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.observer.proto.EntrySender;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.KeyText;

/**
 * Who has written an explanation or a note. Texts are unescaped user text. Instances are immutable.
 *
 * @param operator the user name that the sender gave, which nobody has checked
 * @param tokenName the name of the client token that the sender proved, or empty
 * @param host where the entry came from, or empty if that is unknown
 */
public record Author(String operator, String tokenName, String host) {
    /** Returns the author of an entry, with the names cut to what readers show. */
    public static Author of(String operator, EntrySender sender) {
        return new Author(
                OperatorText.name(operator),
                OperatorText.name(sender.getTokenName()),
                OperatorText.name(sender.getHost()));
    }

    /**
     * Names the operator, escaped for display. Only a proved name stands without quotation marks, and a claimed name cannot
     * close its own.
     */
    public Problem who() {
        String user = quotable();
        if (host.isEmpty()) {
            return AppProblem.of("released.user", user);
        }
        return tokenName.isEmpty()
                ? AppProblem.of("released.claimed", user, KeyText.escaped(host))
                : AppProblem.of("released.proved", user, KeyText.escaped(host), KeyText.escaped(tokenName));
    }

    /** Names the operator as {@link #who} does, but without the host, for a place with little room. */
    public Problem name() {
        return tokenName.isEmpty()
                ? AppProblem.of("released.user", quotable())
                : Problem.verbatim(KeyText.escaped(tokenName));
    }

    private String quotable() {
        return KeyText.escaped(operator.replaceAll("[\\p{Pi}\\p{Pf}\\p{Ps}\\p{Pe}\"]", "'"));
    }
}
