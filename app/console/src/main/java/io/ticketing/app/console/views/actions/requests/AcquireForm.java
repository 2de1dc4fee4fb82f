package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.UnsignedText;
import io.ticketing.protocol.DurationText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyProblem;
import io.ticketing.protocol.KeyText;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/** The immutable content of the acquire form. The strings are the text as typed, and the methods parse them. */
public record AcquireForm(String key, String waitSeconds, String leaseSeconds, String owner) {
    public static final int MAX_SECONDS = 65_535;

    /** Returns what is wrong with the key, or empty if it is valid. */
    public Optional<KeyProblem> keyProblem() {
        return Key.problemOf(KeyText.ofField(key));
    }

    /** Returns the wait in seconds, or empty if the text is invalid. */
    public OptionalInt parsedWaitSeconds() {
        return DurationText.wholeInRange(waitSeconds, ChronoUnit.SECONDS, 0, MAX_SECONDS);
    }

    /** Returns the lease in seconds, or empty if the text is invalid. */
    public OptionalInt parsedLeaseSeconds() {
        return DurationText.wholeInRange(leaseSeconds, ChronoUnit.SECONDS, 1, MAX_SECONDS);
    }

    /** Returns whether the owner is a number or is blank, in which case the console chooses one. */
    public boolean isOwnerValid() {
        return owner.isBlank() || UnsignedText.parse(owner).isPresent();
    }

    public boolean isValid() {
        return keyProblem().isEmpty()
                && parsedWaitSeconds().isPresent()
                && parsedLeaseSeconds().isPresent()
                && isOwnerValid();
    }

    /**
     * Returns the request, or empty if a field is invalid.
     *
     * @param owners generates the owner if none was typed
     * @param node the only node to ask, if one was chosen
     */
    public Optional<Intent.Acquire> intent(LongSupplier owners, Optional<HostPort> node) {
        if (!isValid()) {
            return Optional.empty();
        }
        OptionalLong typed = UnsignedText.parse(owner);
        return Optional.of(new Intent.Acquire(
                Key.of(KeyText.ofField(key)),
                parsedWaitSeconds().getAsInt(),
                parsedLeaseSeconds().getAsInt(),
                typed.orElseGet(owners),
                typed.isPresent(),
                node));
    }
}
