package io.ticketing.app.cli.base.connection;

import io.ticketing.app.operations.connection.Endpoint;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Parses the client addresses of a server or cluster. It parses the list as a whole, because a port without a host uses
 * the host of the previous entry.
 */
public final class ClientAddressList implements ITypeConverter<List<HostPort>> {
    @Override
    public List<HostPort> convert(String text) {
        try {
            return AddressText.clients(text);
        } catch (IllegalArgumentException bad) {
            throw new TypeConversionException(bad.getMessage());
        }
    }

    /**
     * Pairs each client address with its default observer port, the client port + 100. A port that is too high for that
     * is a usage error.
     */
    public static List<Endpoint> byConvention(List<HostPort> clients, CommandLine command) {
        try {
            return clients.stream().map(Endpoint::at).toList();
        } catch (IllegalArgumentException _) {
            throw new CommandLine.ParameterException(
                    command,
                    "The default observer port, the client port + 100, would be above 65535 for " + clients
                            + ". Check the port number.");
        }
    }
}
