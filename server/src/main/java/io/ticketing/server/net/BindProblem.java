package io.ticketing.server.net;

import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import java.util.Optional;

/** Says in one sentence why an address could not be bound, and the next move. */
public final class BindProblem {
    private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

    private BindProblem() {}

    /**
     * The sentence for people. May open a free port of the same address for a moment.
     *
     * @param what which port it was, such as "listener 0.3"
     * @param option how to name another address, such as "--listen 0.3=HOST:PORT"
     */
    public static String sentence(String what, HostPort address, String option, Throwable failure) {
        String start = "Cannot open " + what + " on " + address + ": ";
        return start + reason(address, option, failure);
    }

    private static String reason(HostPort address, String option, Throwable failure) {
        if (failure instanceof UnknownHostException || failure instanceof UnresolvedAddressException) {
            return "the host name " + address.host() + " is not known here; name an address of this machine with "
                    + option + ".";
        }
        Optional<String> probed = failure instanceof BindException ? probe(address, failure) : Optional.empty();
        return probed.orElseGet(() -> failure.getMessage() + "; check the address, or take another") + " with " + option
                + ".";
    }

    /** Three causes share one type, and their text is in the system's language: a free port of the same address tells which. */
    private static Optional<String> probe(HostPort address, Throwable failure) {
        try (ServerSocket free = new ServerSocket()) {
            free.bind(new InetSocketAddress(address.host(), 0));
            if (failsAlike(free.getLocalSocketAddress(), failure)) {
                return Optional.of("the port is in use; stop the program that has it, or take another");
            }
            return address.port() < FIRST_UNPRIVILEGED_PORT
                    ? Optional.of("no permission for port " + address.port()
                            + "; ports below 1024 are the administrator's, take a higher one")
                    : Optional.empty();
        } catch (BindException notHere) {
            return Optional.of("this machine has no such address; name one of its own");
        } catch (IOException noProbe) {
            return Optional.empty();
        }
    }

    private static boolean failsAlike(SocketAddress taken, Throwable failure) throws IOException {
        try (ServerSocket second = new ServerSocket()) {
            second.bind(taken);
            return false;
        } catch (BindException inUse) {
            return Objects.equals(inUse.getMessage(), failure.getMessage());
        }
    }
}
