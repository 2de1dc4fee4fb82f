package io.ticketing.app.operations.connection.tunnel;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes how a server is reached. It is only a value; {@link OpenTunnel} runs it. Every parser and constructor
 * throws {@link InvalidValue} with a message for the user.
 */
public sealed interface Tunnel {
    /** The server is reached directly. */
    Tunnel NONE = new None();

    /**
     * Parses the form that {@link #text} returns: an empty text or {@code none}, {@code
     * ssh:[USER@]HOST[:PORT][,jump=HOST]...[,each-node]}, {@code command:TEMPLATE} or {@code socks:HOST[:PORT]}.
     */
    static Tunnel parse(String text) {
        return TunnelText.parse(text);
    }

    /** Returns the form for files, links and flags, which is empty for {@link #NONE}. */
    String text();

    /** Returns a few words for lists and titles, such as "SSH ops@bastion". It never shows a command's arguments. */
    Problem description();

    /** Returns whether opening this tunnel starts a program, so that a tunnel from others needs the user's consent. */
    boolean startsProgram();

    /** No tunnel. */
    record None() implements Tunnel {
        @Override
        public String text() {
            return "";
        }

        @Override
        public boolean startsProgram() {
            return false;
        }

        @Override
        public Problem description() {
            return AppProblem.of("tunnel.kind.none");
        }
    }

    /**
     * A login with the system's {@code ssh}.
     *
     * @param destination the host from which the servers are reached
     * @param jumps the jump hosts on the way to the destination, nearest first
     * @param logsInToNodes whether an observer port is reached on its node's loopback, by a login to that node
     */
    record Ssh(SshHost destination, List<SshHost> jumps, boolean logsInToNodes) implements Tunnel {
        public Ssh {
            jumps = List.copyOf(jumps);
        }

        /** Parses the fields of a form. The jump hosts are separated by commas, and may be blank. */
        public static Ssh parse(String destination, String jumps, boolean logsInToNodes) {
            return new Ssh(SshHost.parse(destination), SshHost.parseList(jumps), logsInToNodes);
        }

        /** Returns the jump hosts, separated by commas. */
        public String jumpText() {
            return jumps.stream().map(SshHost::toString).collect(Collectors.joining(","));
        }

        @Override
        public String text() {
            return TunnelText.format(this);
        }

        @Override
        public boolean startsProgram() {
            return true;
        }

        @Override
        public Problem description() {
            return jumps.isEmpty()
                    ? AppProblem.of("tunnel.kind.ssh", destination)
                    : AppProblem.of("tunnel.kind.jump", destination, jumpText());
        }
    }

    /**
     * A program that forwards a local port to one address. It is started once for each address.
     *
     * @param template the command line, with the placeholders {@code {local}} and {@code {port}}, and optionally {@code
     *     {host}} and {@code {name}}
     */
    record Command(String template) implements Tunnel {
        public Command {
            template = template.strip();
            CommandTemplate.check(template);
        }

        @Override
        public String text() {
            return "command:" + template;
        }

        @Override
        public boolean startsProgram() {
            return true;
        }

        @Override
        public Problem description() {
            return AppProblem.of("tunnel.kind.command", CommandTemplate.program(template));
        }
    }

    /** A SOCKS5 proxy that is already running and needs no password. */
    record Socks(HostPort proxy) implements Tunnel {
        private static final int DEFAULT_PORT = 1080;

        /** Parses the proxy's address. The host defaults to loopback, and the port to 1080. */
        public static Socks parse(String address) {
            return new Socks(AddressText.toConnect(address, HostPort.DEFAULT.withPort(DEFAULT_PORT)));
        }

        @Override
        public String text() {
            return "socks:" + proxy;
        }

        @Override
        public boolean startsProgram() {
            return false;
        }

        @Override
        public Problem description() {
            return AppProblem.of("tunnel.kind.socks", proxy);
        }
    }
}
