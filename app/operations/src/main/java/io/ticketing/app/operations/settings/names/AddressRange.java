package io.ticketing.app.operations.settings.names;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An inclusive range of IP addresses. IPv4 addresses are represented as IPv4-mapped IPv6 addresses. This class never
 * performs a DNS lookup.
 */
record AddressRange(BigInteger first, BigInteger last) {
    private static final BigInteger MAPPED_IPV4 = BigInteger.valueOf(0xFFFF_0000_0000L);
    private static final Pattern IPV4 = Pattern.compile("(\\d{1,3}(?:\\.\\d{1,3}){3})(?::\\d+)?");
    private static final Pattern BRACKETED = Pattern.compile("\\[(.+)](?::\\d+)?");
    private static final Pattern FULL_IPV6_WITH_PORT = Pattern.compile("((?:[^:]+:){7}[^:]+):\\d+");
    private static final Pattern CIDR = Pattern.compile("(.+?)\\s*/\\s*(\\d{1,3})");

    /**
     * Parses forms such as 10.0.3.7, 10.0.3.0/24, 10.0.3.* and 10.0.3.10-10.0.3.19, or their IPv6 equivalents. Returns
     * empty for anything else.
     */
    static Optional<AddressRange> parse(String text) {
        Matcher cidr = CIDR.matcher(text);
        if (cidr.matches()) {
            return address(cidr.group(1)).flatMap(base -> network(base, Integer.parseInt(cidr.group(2))));
        }
        if (text.matches("[\\d.]+(\\.\\*)+")) {
            return between(text.replace("*", "0"), text.replace("*", "255"));
        }
        String[] ends = text.split("\\s*[-–]\\s*", 2);
        return between(ends[0], ends[ends.length - 1]);
    }

    private static Optional<AddressRange> network(InetAddress base, int prefixBits) {
        int hostBits = base.getAddress().length * Byte.SIZE - prefixBits;
        if (hostBits < 0) {
            return Optional.empty();
        }
        BigInteger hosts = BigInteger.ONE.shiftLeft(hostBits).subtract(BigInteger.ONE);
        return Optional.of(
                new AddressRange(number(base).andNot(hosts), number(base).or(hosts)));
    }

    private static Optional<AddressRange> between(String first, String last) {
        return address(first)
                .flatMap(from -> address(last).map(to -> new AddressRange(number(from), number(to))))
                .filter(range -> range.width().signum() >= 0);
    }

    /** Parses an IP address with or without a port. Returns empty if the text is not an IP literal. */
    static Optional<InetAddress> address(String text) {
        Optional<String> host = Stream.of(IPV4, BRACKETED, FULL_IPV6_WITH_PORT)
                .map(form -> form.matcher(text))
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .findFirst()
                .or(() -> Optional.of(text).filter(bare -> bare.contains(":")));
        try {
            // Drop the IPv6 zone. It names an interface of the server, which may not exist on this machine.
            return host.map(literal -> InetAddress.ofLiteral(literal.split("%", 2)[0]));
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    static BigInteger number(InetAddress address) {
        byte[] bytes = address.getAddress();
        BigInteger number = new BigInteger(1, bytes);
        return bytes.length == Integer.BYTES ? number.or(MAPPED_IPV4) : number;
    }

    BigInteger width() {
        return last.subtract(first);
    }

    boolean contains(BigInteger number) {
        return first.compareTo(number) <= 0 && number.compareTo(last) <= 0;
    }
}
