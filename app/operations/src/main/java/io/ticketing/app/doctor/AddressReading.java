package io.ticketing.app.doctor;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.util.Optional;

/** Reads an address that a server is to be found at. */
final class AddressReading {
    static final String STEP = "address";

    private AddressReading() {}

    /** The address, or empty after a step that failed. */
    static Optional<HostPort> read(String text, DiagnosisBuilder notes) {

        try {
            return usable(text, AddressText.toConnect(text, HostPort.DEFAULT), notes);
        } catch (IllegalArgumentException unreadable) {
            return wrong(notes, String.valueOf(unreadable.getMessage()), "Write HOST:PORT, such as 127.0.0.1:5225.");
        }
    }

    private static Optional<HostPort> usable(String text, HostPort address, DiagnosisBuilder notes) {

        boolean isBare = address.host().indexOf(':') >= 0 && !text.contains("[");
        if (isBare) {
            notes.warned(
                    STEP,
                    "read as the IPv6 address " + address.host() + " and port " + address.port(),
                    "Write [ADDRESS]:PORT to name the port, too.");
        } else {
            notes.passed(STEP, "host " + address.host() + ", port " + address.port());
        }
        return Optional.of(address);
    }

    private static Optional<HostPort> wrong(DiagnosisBuilder notes, String detail, String advice) {
        notes.failed(STEP, detail, advice);
        return Optional.empty();
    }
}
