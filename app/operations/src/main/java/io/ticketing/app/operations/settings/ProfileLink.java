package io.ticketing.app.operations.settings;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.connection.tunnel.TunnelIdentity;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A link that opens a server in the console:
 * {@code ticketing://HOST:PORT?nodes=HOST:PORT,...&observer=HOST:PORT,...&name=TEXT&tls=system&via=TUNNEL&readonly=yes} followed by the parameters of a {@link LinkedPlace},
 * or {@code ticketing://NAME} for a saved profile. Links are untrusted, so a link carries no secret and can neither
 * turn certificate verification off nor remove a production or read-only mark.
 *
 * <p>A URL can have only one host, so the other nodes of a cluster are listed in {@code nodes}. Links that list all
 * nodes before the question mark are not valid URLs, but are accepted too. Commands use {@linkplain #forShells another
 * spelling}.
 *
 * @param address the client addresses, or the name of a profile
 * @param observer the observer addresses, or empty for the default ports
 * @param name the display name, or empty to use the addresses
 * @param tls the TLS mode in the format of {@link TlsText}: off or system
 * @param via the {@linkplain TunnelIdentity#label label} of the tunnel, or empty for none. It never contains a command
 * @param readOnly whether the console must not send requests to the server
 * @param place what to show of the server
 */
public record ProfileLink(
        String address, String observer, String name, String tls, String via, boolean readOnly, LinkedPlace place) {
    /** The prefix of every link. */
    public static final String SCHEME = "ticketing://";

    private static final Set<String> KNOWN = Set.of(
            "nodes",
            "observer",
            "name",
            "tls",
            "via",
            "readonly",
            "view",
            "key",
            "client",
            "service",
            "pattern",
            "range",
            "past",
            "at");
    private static final int MAX_LENGTH = 2_000;
    /**
     * Matches the hosts that all URL parsers accept. Parsers disagree about IPv6 zones and about letters outside ASCII.
     */
    private static final Pattern AUTHORITY = Pattern.compile("(?:[\\w.-]+|\\[[\\p{XDigit}:.]+]):\\d+");

    /** Matches a link within a text, without the quotes of a command, the brackets of a chat or the end of a sentence. */
    private static final Pattern IN_TEXT = Pattern.compile("ticketing://[^\\s'\"<>|`]*[^\\s'\"<>|`.,;:!?)]");

    /** A text field joins pasted lines, so the next line of a page can follow the time, which ends its link. */
    private static final Pattern AFTER_TIME = Pattern.compile("([?&/]at=[\\dT:.-]+Z)[^&/].*");

    /** Matches a link in the spelling of {@link #forShells}. A profile's name may contain a slash too. */
    private static final Pattern FOR_SHELLS = Pattern.compile("([^/?]*+)/++([^?]*=[^?]*)");

    /** Matches what a link that a user has written must not pass on unencoded. */
    private static final Pattern UNUSUAL = Pattern.compile("[^\\w%&=:,.\\[\\]-]");

    /** The result of parsing a link. */
    public sealed interface Parsed {
        /** The text is a valid link. */
        record Link(ProfileLink link) implements Parsed {}

        /** The text is not a valid link. {@code problem} is the message that explains why. */
        record Bad(Problem problem) implements Parsed {}
    }

    /**
     * Returns the link to a place on this server. It uses addresses, because a colleague's profile may
     * have a different name. It names the tunnel, because the addresses alone may lead to another server.
     */
    public static String write(Target target, LinkedPlace place) {
        boolean isUsual = target.endpoints().stream()
                .allMatch(node -> node.observer().host().equals(node.client().host())
                        && node.observer().port() == node.client().port() + HostPort.OBSERVER_PORT_OFFSET);
        return SCHEME
                + addresses(target)
                + (isUsual ? "" : "observer=" + encoded(target.observerText().replace(" ", "")) + "&")
                + (target.tls() instanceof ClientTls.Off ? "" : "tls=system&")
                + (target.tunnel() instanceof Tunnel.None
                        ? ""
                        : "via=" + encoded(TunnelIdentity.label(target.tunnel())) + "&")
                + parametersOf(place);
    }

    /** Returns the link to a place on the server of another link, which names no place. */
    public static String write(String serverLink, LinkedPlace place) {
        String[] parts = asUrl(serverLink.substring(SCHEME.length())).split("\\?", 2);
        String address = withoutSlash(parts[0]);
        return SCHEME
                + (address.isEmpty() ? "/" : tidied(address)) + "?"
                + (parts.length == 1 ? "" : tidied(parts[1]) + "&")
                + parametersOf(place);
    }

    private static String tidied(String typed) {
        return UNUSUAL.matcher(typed).replaceAll(found -> encoded(found.group()));
    }

    /**
     * Returns a written link in a spelling that no shell changes: a slash stands before each parameter, and a tilde for
     * each percent sign. On Windows, quotes would protect neither an ampersand nor a percent sign.
     */
    public static String forShells(String link) {
        return link.replaceAll("[?&]", "/").replace('%', '~');
    }

    private static String asUrl(String afterScheme) {
        Matcher parts = FOR_SHELLS.matcher(afterScheme);
        return parts.matches()
                ? (parts.group(1) + "?" + parts.group(2).replace('/', '&')).replace('~', '%')
                : afterScheme;
    }

    private static String parametersOf(LinkedPlace place) {
        return place.parameters().entrySet().stream()
                .map(each -> each.getKey() + "=" + encoded(each.getValue()))
                .collect(Collectors.joining("&", place.isPage() ? LinkedPlace.PAGE + "&" : "", ""));
    }

    /** Returns the first link in a pasted text, such as a page or the command that opens the link. */
    public static Optional<String> findIn(String text) {
        return IN_TEXT.matcher(text)
                .results()
                .findFirst()
                .map(found ->
                        AFTER_TIME.matcher(found.group().replace("&amp;", "&")).replaceFirst("$1"));
    }

    /**
     * Formats the first node as the URL's host and the other nodes as a parameter. The result ends so that another
     * parameter can be appended.
     */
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
                .replace("*", "%2A")
                .replace("%3A", ":")
                .replace("%2C", ",");
    }

    public static Parsed parse(String text) {
        if (!text.startsWith(SCHEME) || text.length() > MAX_LENGTH) {
            return new Parsed.Bad(AppProblem.of("link.shape", MAX_LENGTH));
        }
        String rest = asUrl(text.substring(SCHEME.length()));
        int mark = rest.indexOf('?');
        try {
            String address = decoded(mark < 0 ? rest : rest.substring(0, mark));
            List<String> query =
                    mark < 0 ? List.of() : List.of(rest.substring(mark + 1).split("&", -1));
            return link(withoutSlash(address), parameters(query), query.contains(LinkedPlace.PAGE));
        } catch (IllegalArgumentException bad) {
            return new Parsed.Bad(AppProblem.of("link.unreadable", Problem.from(bad)));
        }
    }

    /** Removes the slash that desktops append to the address. */
    private static String withoutSlash(String address) {
        return address.endsWith("/") ? address.substring(0, address.length() - 1) : address;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }

    private static Map<String, String> parameters(List<String> query) {
        Map<String, String> found = new TreeMap<>();
        for (String part : query) {
            int equals = part.indexOf('=');
            if (equals > 0) {
                found.put(decoded(part.substring(0, equals)), decoded(part.substring(equals + 1)));
            }
        }
        return found;
    }

    private static Parsed link(String authority, Map<String, String> parameters, boolean isPage) {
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
                parameters.getOrDefault("via", ""),
                "yes".equals(parameters.get("readonly")),
                LinkedPlace.read(parameters, isPage)));
    }
}
