package io.ticketing.app.console;

import io.ticketing.app.state.Tokens;
import io.ticketing.protocol.IdentityFingerprint;
import java.util.Optional;

/**
 * What the console is started with and is no text of its command line.
 *
 * @param tokens that count where none are typed
 * @param identity of the cluster that is looked at, if it was told
 */
public record ConsoleSecrets(Tokens tokens, Optional<IdentityFingerprint> identity) {
    /** Nothing was said. */
    static final ConsoleSecrets NONE = new ConsoleSecrets(Tokens.NONE, Optional.empty());
}
