package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Parses and formats the one-line form of a {@link Tunnel}. */
final class TunnelText {
    private static final String JUMP = "jump=";
    private static final String EACH_NODE = "each-node";

    private TunnelText() {}

    static Tunnel parse(String text) {
        String typed = text.strip();
        if (typed.isEmpty() || typed.equalsIgnoreCase("none")) {
            return Tunnel.NONE;
        }
        int colon = typed.indexOf(':');
        String rest = typed.substring(colon + 1);
        return switch (typed.substring(0, Math.max(colon, 0)).toLowerCase(Locale.ROOT)) {
            case "ssh" -> ssh(rest.replaceFirst("^//", ""));
            case "socks", "socks5", "socks5h" -> Tunnel.Socks.parse(rest.replaceFirst("^//", ""));
            case "command" -> new Tunnel.Command(rest);
            default -> throw new InvalidValue(AppProblem.of("tunnel.text.kind"));
        };
    }

    private static Tunnel ssh(String text) {
        List<String> parts = List.of(text.split(",", -1));
        List<SshHost> jumps = new ArrayList<>();
        boolean logsInToNodes = false;
        for (String part : parts.subList(1, parts.size())) {
            String option = part.strip();
            if (option.startsWith(JUMP)) {
                jumps.add(SshHost.parse(option.substring(JUMP.length())));
            } else if (option.equals(EACH_NODE)) {
                logsInToNodes = true;
            } else {
                throw new InvalidValue(AppProblem.of("tunnel.text.option", KeyText.escaped(option)));
            }
        }
        return new Tunnel.Ssh(SshHost.parse(parts.getFirst()), jumps, logsInToNodes);
    }

    static String format(Tunnel.Ssh ssh) {
        return "ssh:" + ssh.destination()
                + ssh.jumps().stream().map(jump -> "," + JUMP + jump).collect(Collectors.joining())
                + (ssh.logsInToNodes() ? "," + EACH_NODE : "");
    }
}
