package io.ticketing.app.cli;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.util.List;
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
}
