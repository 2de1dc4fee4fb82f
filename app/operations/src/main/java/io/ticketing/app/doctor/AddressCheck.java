package io.ticketing.app.doctor;

import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import java.util.Optional;

/** Parses the server address that the user gave, as the first of the checks of {@code ticketing doctor}. */
final class AddressCheck {
    static final String STEP = "address";

    private AddressCheck() {}

    /** Returns the address. If the text is invalid, records a failed check and returns empty. */
    static Optional<HostPort> read(String text, DoctorResultBuilder diagnosis) {
        try {
            return usable(text, AddressText.toConnect(text, HostPort.DEFAULT), diagnosis);
        } catch (IllegalArgumentException unreadable) {
            diagnosis.failed(
                    STEP,
                    String.valueOf(unreadable.getMessage()),
                    "Write the address as HOST:PORT, such as 127.0.0.1:5225.");
            return Optional.empty();
        }
    }

    private static Optional<HostPort> usable(String text, HostPort address, DoctorResultBuilder diagnosis) {
        boolean isBare = address.host().indexOf(':') >= 0 && !text.contains("[");
        if (isBare) {
            diagnosis.warned(
                    STEP,
                    "interpreted as the IPv6 address " + address.host() + " and port " + address.port(),
                    "To include a port in an IPv6 address, write [ADDRESS]:PORT.");
        } else {
            diagnosis.passed(STEP, "host " + address.host() + ", port " + address.port());
        }
        return Optional.of(address);
    }
}
