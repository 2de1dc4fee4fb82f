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

/** Builds an error that explains why an address could not be bound and what to do about it. */
public final class BindProblem {
    private static final int FIRST_UNPRIVILEGED_PORT = 1_024;

    private BindProblem() {}

    /**
     * Returns the exception to throw. It is a {@link TransientStartException} if the host name does not resolve or the address
     * is not assigned to this machine, as happens while a network comes up. This may briefly bind a free port on the
     * same address.
     *
     * @param what the name of the port, such as "the 0.3 listener"
     * @param option the option that sets another address, such as "--listen 0.3=HOST:PORT"
     */
    public static IOException of(String what, HostPort address, String option, Throwable failure) {
        Reason reason = reason(address, failure);
        String sentence = "Cannot open " + what + " on " + address + ": " + reason.text() + " with " + option + ".";
        return reason.isTransient()
                ? new TransientStartException(sentence, failure)
                : new IOException(sentence, failure);
    }

    private record Reason(String text, boolean isTransient) {}

    private static Reason reason(HostPort address, Throwable failure) {
        if (failure instanceof UnknownHostException || failure instanceof UnresolvedAddressException) {
            return new Reason(
                    "the host name " + address.host()
                            + " cannot be resolved; start again when it resolves, or specify an address of this"
                            + " machine",
                    true);
        }
        Optional<Reason> probed = failure instanceof BindException ? probe(address, failure) : Optional.empty();
        return probed.orElseGet(
                () -> new Reason(failure.getMessage() + "; check the address, or choose another", false));
    }

    /**
     * Finds the cause of a {@link BindException} by binding a free port on the same address. Three causes share that
     * exception type, and its message is localized.
     */
    private static Optional<Reason> probe(HostPort address, Throwable failure) {
        try (ServerSocket free = new ServerSocket()) {
            free.bind(new InetSocketAddress(address.host(), 0));
            if (failsAlike(free.getLocalSocketAddress(), failure)) {
                return Optional.of(
                        new Reason("the port is in use; stop the program that uses it, or choose another port", false));
            }
            return address.port() < FIRST_UNPRIVILEGED_PORT
                    ? Optional.of(new Reason(
                            "no permission for port " + address.port()
                                    + "; ports below 1024 need administrator rights, so choose a higher one",
                            false))
                    : Optional.empty();
        } catch (BindException notHere) {
            return Optional.of(new Reason(
                    "this machine has no such address; start again when it is assigned, or specify one of this"
                            + " machine's addresses",
                    true));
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
