package io.ticketing.app.cli;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.SettingsFile;
import io.ticketing.app.state.Target;
import io.ticketing.protocol.HostPort;
import io.ticketing.tls.ClientTls;
import java.util.List;

/** How the console has saved the servers that a command names by their addresses. */
final class KnownAccess {
    private KnownAccess() {}

    /**
     * These addresses and no others, reached and marked as they are saved.
     *
     * @param typed as the options say; TLS that they ask for counts before the saved one
     * @param named all client addresses that were named, of which the target may have only some
     */
    static Target to(Target typed, List<HostPort> named) {
        return SettingsFile.standard()
                .flatMap(SettingsFile::look)
                .flatMap(settings -> settings.profiles().known(named))
                .flatMap(Profile::target)
                .map(saved -> like(saved, typed))
                .orElse(typed);
    }

    private static Target like(Target saved, Target typed) {
        return typed.observedAs(saved)
                .with(typed.tls() instanceof ClientTls.Off ? saved.tls() : typed.tls())
                .with(saved.wire())
                .with(saved.care());
    }
}
