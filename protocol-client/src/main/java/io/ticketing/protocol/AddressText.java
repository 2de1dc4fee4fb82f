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
 * Parses the addresses that users type in fields, flags, variables and files. It accepts {@code HOST:PORT},
 * {@code [IPV6]:PORT}, a host or a port alone, and {@code :PORT} for loopback. Each may have the prefix
 * {@code http://}, {@code tcp://} or {@code ticketing://}.
 *
 * <p>A host keeps its spelling, because a cluster's identity and data directory are derived from it. Host names are not
 * resolved. Invalid text causes an {@link IllegalArgumentException} with a message for the user. This class is
 * thread-safe.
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
     * Parses one address, whose port may be 0.
     *
     * @param usual supplies the host or the port if the text omits it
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

    /**
     * Parses an address to connect to. Unlike {@link #read}, it rejects port 0, and typing mistakes that the operating
     * system would interpret as a different host.
     */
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

    /** Rejects an IPv4 address that lacks a number, because the operating system would read 10.0.3 as 10.0.0.3. */
    public static void checkWhole(String host) {
        if (NUMERIC.matcher(host).matches() && !(WHOLE_OR_LOCAL.matcher(host).matches() && isIpv4(host))) {
            throw new InvalidValue(Problem.of("address.ipv4", host));
        }
    }

    /** Parses a {@linkplain #splitWithHosts list} of client addresses, each with {@link #toConnect}. */
    public static List<HostPort> clients(String text) {
        return splitWithHosts(text).stream()
                .map(part -> toConnect(part, HostPort.DEFAULT))
                .toList();
    }

    /**
     * Parses the address of the observer port of the server whose client address is {@code client}. The host defaults
     * to the client host, and the port to the client port + 100.
     */
    public static HostPort observer(String text, HostPort client) {
        boolean hasRoom = client.port() + HostPort.OBSERVER_PORT_OFFSET <= 65_535;
        return toConnect(text, hasRoom ? client.observerByConvention() : client.withPort(0));
    }

    /**
     * Parses a list that has the address of each server's {@linkplain #observer observer port}, the port for
     * monitoring. A single port applies to all servers.
     */
    public static List<HostPort> observers(String text, List<HostPort> clients) {
        List<String> parts = splitFor(text, clients.size());
        if (parts.size() != clients.size()) {
            throw new InvalidValue(Problem.of("address.observers"));
        }
        return IntStream.range(0, parts.size())
                .mapToObj(i -> observer(parts.get(i), clients.get(i)))
                .toList();
    }

    /**
     * Splits a list like {@link #split}, but a port alone inherits the preceding host: in {@code db7:5225,5226} both
     * ports are on db7.
     */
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

    /** Splits a list like {@link #split}, but repeats a single port once for each server. */
    public static List<String> splitFor(String text, int servers) {
        List<String> parts = split(text);
        boolean isForAll =
                servers > 1 && parts.size() == 1 && PORT.matcher(parts.get(0)).matches();
        return isForAll ? Collections.nCopies(servers, parts.get(0)) : parts;
    }

    /**
     * Splits a list of addresses at commas, semicolons, and spaces after a port, and returns at least one unparsed
     * item. A trailing separator is ignored. An empty item before another item is kept, because a cluster identifies
     * its nodes by their index in the list.
     */
    public static List<String> split(String text) {
        List<String> parts = SEPARATOR.splitAsStream(TypedText.plain(text)).toList();
        return parts.isEmpty() ? List.of("") : parts;
    }

    private static String bare(String text) {
        String typed = TypedText.plain(text).replaceAll(" ?: ?", ":");
        if (typed.contains("@")) {
            // The message does not quote the text, because it may contain a password.
            throw new InvalidValue(Problem.of("address.user"));
        }
        if (split(typed).size() > 1) {
            throw new InvalidValue(Problem.of("address.one"));
        }
        return typed.contains("/") ? withoutScheme(typed) : typed;
    }

    /**
     * Removes the scheme of a URL. It rejects {@code https}, because the user would expect TLS, which an address cannot
     * turn on.
     */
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

    /** Parses a port number. {@link HostPort} checks its range. */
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

    /**
     * Checks the ranges of dot-separated numbers. Each is one byte, except the last, which fills the remaining bytes.
     */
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

    /**
     * Returns whether the host is an IPv6 address. A zone such as {@code %eth0} is not checked, because it may belong
     * to another machine.
     */
    private static boolean isIpv6(String host) {
        try {
            // An address in brackets is only parsed, and never resolved.
            var unused = InetAddress.getByName("[" + host.replaceFirst("%.+", "") + "]");
            return true;
        } catch (UnknownHostException noLiteral) {
            return false;
        }
    }
}
