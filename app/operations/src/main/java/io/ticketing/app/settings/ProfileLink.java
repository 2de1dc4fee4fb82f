package io.ticketing.app.settings;

import io.ticketing.app.state.Target;
import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.tls.ClientTls;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * A link that opens a server in the console:
 * {@code ticketing://HOST:PORT?nodes=HOST:PORT,...&observer=HOST:PORT,...&name=TEXT&tls=system&readonly=yes&key=KEY&at=INSTANT}, or
 * {@code ticketing://NAME} for a saved profile. A link comes from anywhere, so it carries no secret, and cannot have anybody
 * trusted or a safeguard taken away.
 *
 * <p>A URL has room for one host, so a cluster's other nodes stand in {@code nodes}. Links that list all nodes before the question
 * mark are not valid URLs, but are read too.
 *
 * @param address client addresses, or the name of a profile
 * @param observer empty for the convention
 * @param name empty for the addresses
 * @param tls as {@link TlsText} has it: off or system
 * @param readOnly whether the console may only look
 * @param key to be selected
 * @param at the moment to go back to; empty for now
 */
public record ProfileLink(
        String address,
        String observer,
        String name,
        String tls,
        boolean readOnly,
        Optional<Key> key,
        Optional<Instant> at) {
    /** What such a link begins with. */
    public static final String SCHEME = "ticketing://";

    private static final Set<String> KNOWN = Set.of("nodes", "observer", "name", "tls", "readonly", "key", "at");
    private static final int MAX_LENGTH = 2_000;
    /** What all readers of URLs accept as a host. They disagree about IPv6 zones and about letters outside ASCII. */
    private static final Pattern AUTHORITY = Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+]):\\d+");

    /** What became of reading one. */
    public sealed interface Parsed {
        /** A link. */
        record Link(ProfileLink link) implements Parsed {}

        /** None; the sentence says why. */
        record Bad(Problem problem) implements Parsed {}
    }

    /** The link to a key of this server at a moment. It names addresses, since a colleague's profile may have another name. */
    public static String write(Target target, Optional<Key> key, Instant at) {
        boolean isUsual = target.endpoints().stream()
                .allMatch(node -> node.observer().host().equals(node.client().host())
                        && node.observer().port() == node.client().port() + HostPort.OBSERVER_PORT_OFFSET);
        return SCHEME + addresses(target)
                + (isUsual ? "" : "observer=" + encoded(target.observerText().replace(" ", "")) + "&")
                + (target.tls() instanceof ClientTls.Off ? "" : "tls=system&")
                + key.map(named -> "key=" + encoded(named.text()) + "&").orElse("")
                + "at=" + at.truncatedTo(ChronoUnit.MILLIS);
    }

    /** The first node as the host of the URL and the others as a parameter, up to where the next parameter can follow. */
    private static String addresses(Target target) {
        List<String> nodes = target.endpoints().stream()
                .map(node -> node.client().toString())
                .toList();
        int inAuthority = AUTHORITY.matcher(nodes.getFirst()).matches() ? 1 : 0;
        String others = String.join(",", nodes.subList(inAuthority, nodes.size()));
        return (inAuthority == 1 ? nodes.getFirst() : "/") + "?"
                + (others.isEmpty() ? "" : "nodes=" + encoded(others) + "&");
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%3A", ":")
                .replace("%2C", ",");
    }

    private static Instant instant(String text) {
        try {
            return Instant.ofEpochMilli(Instant.parse(text).toEpochMilli());
        } catch (DateTimeParseException | ArithmeticException unreadable) {
            throw new InvalidValue(AppProblem.of("link.at", text));
        }
    }

    /** Reads a link. */
    public static Parsed parse(String text) {
        if (!text.startsWith(SCHEME) || text.length() > MAX_LENGTH) {
            return new Parsed.Bad(AppProblem.of("link.shape", MAX_LENGTH));
        }
        String rest = text.substring(SCHEME.length());
        int mark = rest.indexOf('?');
        try {
            String address = decoded(mark < 0 ? rest : rest.substring(0, mark));
            return link(withoutSlash(address), parameters(mark < 0 ? "" : rest.substring(mark + 1)));
        } catch (IllegalArgumentException bad) {
            return new Parsed.Bad(AppProblem.of("link.unreadable", Problem.from(bad)));
        }
    }

    /** Desktops add one behind the address. */
    private static String withoutSlash(String address) {
        return address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static Map<String, String> parameters(String query) {
        Map<String, String> found = new TreeMap<>();
        for (String part : query.split("&", -1)) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                found.put(decoded(part.substring(0, equals)), decoded(part.substring(equals + 1)));
            }
        }
        return found;
    }

    private static Parsed link(String authority, Map<String, String> parameters) {
        String nodes = parameters.getOrDefault("nodes", "");
        String address = authority.isEmpty() || nodes.isEmpty() ? authority + nodes : authority + "," + nodes;
        if (address.isBlank() || address.contains("@")) {
            return new Parsed.Bad(AppProblem.of("link.secrets"));
        }
        if (!KNOWN.containsAll(parameters.keySet())) {
            return new Parsed.Bad(AppProblem.of("link.names"));
        }
        String tls = parameters.getOrDefault("tls", "off");
        if (!Set.of("off", "system").contains(tls)) {
            return new Parsed.Bad(AppProblem.of("link.tls"));
        }
        return new Parsed.Link(new ProfileLink(
                address,
                parameters.getOrDefault("observer", ""),
                parameters.getOrDefault("name", ""),
                tls,
                "yes".equals(parameters.get("readonly")),
                Optional.ofNullable(parameters.get("key")).map(Key::of),
                Optional.ofNullable(parameters.get("at")).map(ProfileLink::instant)));
    }
}
