package io.ticketing.app.cli;

import io.ticketing.app.state.Endpoint;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the client ports of a server or cluster. A list is read whole, since a port alone is on the host before it. */
final class ClientAddressList implements ITypeConverter<List<HostPort>> {
    @Override
    public List<HostPort> convert(String text) {
        try {
            return AddressText.clients(text);
        } catch (IllegalArgumentException bad) {
            throw new TypeConversionException(bad.getMessage());
        }
    }

    /** With the observer ports where convention puts them; a port that is too high for it is a wrong argument. */
    static List<Endpoint> byConvention(List<HostPort> clients, CommandLine command) {
        try {
            return clients.stream().map(Endpoint::at).toList();
        } catch (IllegalArgumentException _) {
            throw new CommandLine.ParameterException(
                    command,
                    "The observer port is the client port + 100 unless it is named, which is over 65535 for " + clients
                            + "; check the port.");
        }
    }
}
