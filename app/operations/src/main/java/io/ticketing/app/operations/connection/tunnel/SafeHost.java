package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.protocol.KeyText;
import java.util.regex.Pattern;

/**
 * Checks a host name before it is passed to a program. Passing it as one argument is not enough: {@code ssh} pastes
 * host names into shell commands ({@code -J}, {@code ProxyCommand}, {@code Match exec}), and a server can advertise any
 * text as the name of a node.
 */
final class SafeHost {
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]{0,252}");
    private static final Pattern IPV6 = Pattern.compile("(?=.*:.*:)[\\p{XDigit}:.]{2,45}");

    private SafeHost() {}

    /** Throws {@link InvalidValue} if a program could read the host as an option, or a shell as more than a word. */
    static void check(String host) {
        if (!NAME.matcher(host).matches() && !IPV6.matcher(host).matches()) {
            throw new InvalidValue(AppProblem.of("tunnel.host.unsafe", KeyText.escaped(host)));
        }
    }
}
