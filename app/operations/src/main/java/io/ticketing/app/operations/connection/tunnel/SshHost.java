package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.TypedText;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A host to log in to. If the user or the port is absent, {@code ssh} takes it from its own configuration.
 *
 * @param host a name, an IP address or an alias from {@code ~/.ssh/config}
 */
public record SshHost(Optional<String> user, String host, OptionalInt port) {
    private static final Pattern USER = Pattern.compile("\\w[\\w.@-]{0,127}");
    private static final Pattern HOST_AND_PORT = Pattern.compile("(?:\\[(.*)]|([^:]*))(?::([^:]*))?");

    /** Rejects, with an {@link InvalidValue}, every name that could become an option or shell text. */
    public SshHost {
        if (host.isEmpty()) {
            throw new InvalidValue(AppProblem.of("tunnel.ssh.host.missing"));
        }
        SafeHost.check(host);
        if (user.isPresent() && !USER.matcher(user.get()).matches()) {
            // The message does not quote the text, because it may contain a password.
            throw new InvalidValue(AppProblem.of("tunnel.ssh.user"));
        }
        if (port.isPresent() && (port.getAsInt() < 1 || port.getAsInt() > 65_535)) {
            throw new InvalidValue(AppProblem.of("tunnel.ssh.port", port.getAsInt()));
        }
    }

    /** Parses {@code [USER@]HOST[:PORT]}. An IPv6 address needs brackets if a port follows. */
    public static SshHost parse(String text) {
        String typed = TypedText.plain(text).replaceFirst("^ssh(://| )", "");
        int at = typed.lastIndexOf('@');
        Optional<String> user = at < 0 ? Optional.empty() : Optional.of(typed.substring(0, at));
        String address = typed.substring(at + 1);
        Matcher parts = HOST_AND_PORT.matcher(address);
        if (!parts.matches()) {
            return new SshHost(user, address, OptionalInt.empty());
        }
        return new SshHost(
                user,
                parts.group(1) != null ? parts.group(1) : parts.group(2),
                parts.group(3) == null ? OptionalInt.empty() : OptionalInt.of(AddressText.port(parts.group(3))));
    }

    static List<SshHost> parseList(String text) {
        return Arrays.stream(text.split(",", -1))
                .filter(part -> !part.isBlank())
                .map(SshHost::parse)
                .toList();
    }

    /** Returns the form that {@link #parse} and the {@code -J} option of {@code ssh} accept. */
    @Override
    public String toString() {
        return user.map(name -> name + "@").orElse("")
                + (host.contains(":") ? "[" + host + "]" : host)
                + (port.isPresent() ? ":" + port.getAsInt() : "");
    }
}
