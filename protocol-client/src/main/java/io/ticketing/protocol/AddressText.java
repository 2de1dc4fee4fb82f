package io.ticketing.protocol;

import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Reads addresses as people type them, for all fields, flags, variables and files: {@code HOST:PORT}, {@code [IPV6]:PORT}, a host
 * or a port alone, {@code :PORT} on loopback, or one of these behind {@code http://}, {@code tcp://} or {@code ticketing://}.
 *
 * <p>A host keeps its spelling, since a cluster's identity and data directory derive from it. Nothing is looked up. What cannot
 * be read is an {@link IllegalArgumentException} with a sentence for people. Any thread.
 */
public final class AddressText {
    private static final Pattern URL = Pattern.compile("(\\p{Alpha}+)://([^/?#]*)(?:/[\\w/]*)?");
    private static final Set<String> PLAIN_SCHEMES = Set.of("http", "tcp", "ticketing");
    private static final Pattern SWITCH = Pattern.compile("(?i)on|off|yes|no|true|false|none|null");
    private static final Pattern PORT = Pattern.compile("[+-]?\\d+");
    private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N}_.-]*");
    private static final Pattern SEPARATOR = Pattern.compile(" ?[,;] ?|(?<=:\\d{1,5}) (?=[\\w\\[])");
    private static final Pattern NUMERIC = Pattern.compile("[\\d.]+");
    private static final Pattern WHOLE_OR_LOCAL = Pattern.compile("\\d+(\\.\\d+){3}|127(\\.\\d+){1,2}|0");
    private static final Pattern PORT_WITHOUT_BRACKETS = Pattern.compile("(.+):(\\d{4})");

    private AddressText() {}

    /**
     * One address; its port may be 0.
     *
     * @param usual has the host for a port alone, and the port for a host alone
     */
    public static HostPort read(String text, HostPort usual) {
        String typed = bare(text);
        if (SWITCH.matcher(typed).matches()) {
            throw new InvalidValue(Problem.of("address.switch", typed));
        }
        if (PORT.matcher(typed).matches()) {
            return usual.withPort(port(typed));
        }
        HostPort address = typed.startsWith("[") ? bracketed(typed, usual.port()) : unbracketed(typed, usual.port());
        checkHost(address.host());
        return address;
    }

    /** As {@link #read}, without port 0 and without the slips that the system would take for another host. */
    public static HostPort toConnect(String text, HostPort usual) {
        HostPort address = read(text, usual);
        String host = address.host();
        if (address.port() == 0) {
            throw new InvalidValue(Problem.of("address.port.zero"));
        }
        checkWhole(host);
        Matcher parts = PORT_WITHOUT_BRACKETS.matcher(host);
        if (!text.contains("[") && parts.matches() && isIpv6(parts.group(1))) {
            throw new InvalidValue(Problem.of("address.ipv6", host, "[" + parts.group(1) + "]:" + parts.group(2)));
        }
        return address;
    }

    /** Refuses an IPv4 address that lacks a number: the system reads 10.0.3 as 10.0.0.3. */
    public static void checkWhole(String host) {
        if (NUMERIC.matcher(host).matches() && !(WHOLE_OR_LOCAL.matcher(host).matches() && isIpv4(host))) {
            throw new InvalidValue(Problem.of("address.ipv4", host));
        }
    }

    /** The client ports of a {@linkplain #splitWithHosts list}, each as {@link #toConnect} reads it. */
    public static List<HostPort> clients(String text) {
        return splitWithHosts(text).stream()
                .map(part -> toConnect(part, HostPort.DEFAULT))
                .toList();
    }

    /** The observer port of the server at {@code client}: a port alone is on its host, a host alone has its port + 100. */
    public static HostPort observer(String text, HostPort client) {
        boolean hasRoom = client.port() + HostPort.OBSERVER_PORT_OFFSET <= 65_535;
        return toConnect(text, hasRoom ? client.observerByConvention() : client.withPort(0));
    }

    /** The {@link #observer} port of each of these servers; one port alone is that of all. */
    public static List<HostPort> observers(String text, List<HostPort> clients) {
        List<String> parts = splitFor(text, clients.size());
        if (parts.size() != clients.size()) {
            throw new InvalidValue(Problem.of("address.observers"));
        }
        return IntStream.range(0, parts.size())
                .mapToObj(i -> observer(parts.get(i), clients.get(i)))
                .toList();
    }

    /** As {@link #split}, but a port alone gets the host before it: {@code db7:5225,5226} are both on db7. */
    public static List<String> splitWithHosts(String text) {
        List<String> parts = new ArrayList<>();
        for (String part : split(text)) {
            boolean needsHost = !parts.isEmpty() && PORT.matcher(part).matches();
            parts.add(needsHost ? onHostOf(parts.get(parts.size() - 1), part) : part);
        }
        return List.copyOf(parts);
    }

    private static String onHostOf(String before, String port) {
        try {
            return read(port, read(before, HostPort.DEFAULT)).toString();
        } catch (IllegalArgumentException toBeReportedByItsReader) {
            return port;
        }
    }

    /** As {@link #split}, but one port alone stands once for each of so many servers. */
    public static List<String> splitFor(String text, int servers) {
        List<String> parts = split(text);
        boolean isForAll =
                servers > 1 && parts.size() == 1 && PORT.matcher(parts.get(0)).matches();
        return isForAll ? Collections.nCopies(servers, parts.get(0)) : parts;
    }

    /**
     * The parts of a list, unread and at least one: between commas or semicolons, or blanks after a port. A separator at the end
     * means nothing; an empty part before another one stays, since leaving it out would move the slots.
     */
    public static List<String> split(String text) {
        List<String> parts = SEPARATOR.splitAsStream(TypedText.plain(text)).toList();
        return parts.isEmpty() ? List.of("") : parts;
    }

    private static String bare(String text) {
        String typed = TypedText.plain(text).replaceAll(" ?: ?", ":");
        if (typed.contains("@")) {
            // Not quoted: it may hold a password.
            throw new InvalidValue(Problem.of("address.user"));
        }
        if (split(typed).size() > 1) {
            throw new InvalidValue(Problem.of("address.one"));
        }
        return typed.contains("/") ? withoutScheme(typed) : typed;
    }

    /** Whoever writes https expects TLS, which an address cannot turn on. */
    private static String withoutScheme(String typed) {
        Matcher url = URL.matcher(typed);
        if (!url.matches()) {
            throw new InvalidValue(Problem.of("address.path"));
        }
        if (!PLAIN_SCHEMES.contains(url.group(1).toLowerCase(Locale.ROOT))) {
            throw new InvalidValue(Problem.of("address.scheme", url.group(1) + "://"));
        }
        return url.group(2);
    }

    private static HostPort unbracketed(String text, int usualPort) {
        int colon = text.indexOf(':');
        if (colon < 0 || colon != text.lastIndexOf(':')) {
            return new HostPort(text, usualPort);
        }
        return new HostPort(
                colon == 0 ? HostPort.DEFAULT.host() : text.substring(0, colon), port(text.substring(colon + 1)));
    }

    private static HostPort bracketed(String text, int usualPort) {
        int end = text.indexOf(']');
        if (end < 0) {
            throw new InvalidValue(Problem.of("address.bracket.open", KeyText.escaped(text)));
        }
        String rest = text.substring(end + 1);
        if (!rest.isEmpty() && !rest.startsWith(":")) {
            throw new InvalidValue(Problem.of("address.bracket.after", KeyText.escaped(text)));
        }
        return new HostPort(text.substring(1, end), rest.isEmpty() ? usualPort : port(rest.substring(1)));
    }

    /** The number of a port alone; {@link HostPort} checks its range. */
    public static int port(String text) {
        if (text.isEmpty()) {
            throw new InvalidValue(Problem.of("address.port.missing"));
        }
        try {
            return Integer.parseInt(TypedText.plain(text));
        } catch (NumberFormatException notANumber) {
            throw new InvalidValue(Problem.of("address.port.number", KeyText.escaped(text)), notANumber);
        }
    }

    private static void checkHost(String host) {
        if (host.contains(" ")) {
            throw new InvalidValue(Problem.of("address.space"));
        }
        if (!(host.contains(":") ? isIpv6(host) : NAME.matcher(host).matches())) {
            throw new InvalidValue(Problem.of("address.host", KeyText.escaped(host)));
        }
    }

    /** Of numbers with dots: each is a byte, but the last fills the bytes that are left. */
    private static boolean isIpv4(String host) {
        String[] numbers = host.split("\\.", -1);
        for (int i = 0; i < numbers.length; i++) {
            int bytes = i == numbers.length - 1 ? 4 - i : 1;
            if (new BigInteger(numbers[i]).bitLength() > bytes * Byte.SIZE) {
                return false;
            }
        }
        return true;
    }

    /** A zone such as %eth0 may be one of another machine, and is not checked. */
    private static boolean isIpv6(String host) {
        try {
            // In brackets it is never looked up.
            var unused = InetAddress.getByName("[" + host.replaceFirst("%.+", "") + "]");
            return true;
        } catch (UnknownHostException noLiteral) {
            return false;
        }
    }
}
