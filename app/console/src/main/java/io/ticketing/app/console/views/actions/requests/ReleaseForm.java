package io.ticketing.app.console.views.actions.requests;

import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.platform.words.UnsignedText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyProblem;
import io.ticketing.protocol.KeySet;
import io.ticketing.protocol.KeyText;
import java.util.Optional;
import java.util.OptionalLong;

/** The immutable content of the release form. The strings are the text as typed, and the methods parse them. */
public record ReleaseForm(String key, String token) {
    /** Returns what is wrong with the key, or empty if it is valid. */
    public Optional<KeyProblem> keyProblem() {
        return Key.problemOf(KeyText.ofField(key));
    }

    /** Returns the token, or empty if the text is not a valid token. */
    public OptionalLong fencingToken() {
        OptionalLong number = UnsignedText.parse(token);
        return number.isPresent() && number.getAsLong() == 0 ? OptionalLong.empty() : number;
    }

    /** Returns the request, or empty if a field is invalid. */
    public Optional<Intent.Release> intent(Optional<HostPort> node) {
        String text = KeyText.ofField(key);
        return keyProblem().isPresent() || fencingToken().isEmpty()
                ? Optional.empty()
                : Optional.of(new Intent.Release(
                        Key.of(text), KeySet.of(Key.of(text)), fencingToken().getAsLong(), node));
    }
}
