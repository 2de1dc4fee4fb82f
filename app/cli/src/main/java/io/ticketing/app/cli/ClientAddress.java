package io.ticketing.app.cli;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads HOST:PORT to connect to, and says why something is none. */
final class ClientAddress implements ITypeConverter<HostPort> {
    @Override
    public HostPort convert(String text) {
        try {
            return AddressText.toConnect(text, HostPort.DEFAULT);
        } catch (IllegalArgumentException bad) {
            throw new TypeConversionException(bad.getMessage());
        }
    }
}
