package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.problem.Problem;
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
            diagnosis.failed(STEP, Problem.from(unreadable), AppProblem.of("doctor.address.form"));
            return Optional.empty();
        }
    }

    private static Optional<HostPort> usable(String text, HostPort address, DoctorResultBuilder diagnosis) {
        boolean isBare = address.host().indexOf(':') >= 0 && !text.contains("[");
        if (isBare) {
            diagnosis.warned(
                    STEP,
                    AppProblem.of("doctor.address.bare", address.host(), address.port()),
                    AppProblem.of("doctor.address.brackets"));
        } else {
            diagnosis.passed(STEP, AppProblem.of("doctor.address", address.host(), address.port()));
        }
        return Optional.of(address);
    }
}
