package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.secret.SecretLookup;
import io.ticketing.secret.SecretName;
import io.ticketing.secret.SecretNote;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Reads the monitor token from the environment or from a file. */
final class MonitorTokenOption extends CommandPart {
    @Option(
            names = "--monitor-token-file",
            paramLabel = "FILE",
            description = "Read the token with which the monitor writes the server's journal from this file (default:"
                    + " $TICKETING_MONITOR_TOKEN).")
    private @Nullable String file;

    /** Returns what reads the token as it is then. Throws a usage error if it cannot be read now. */
    Supplier<Optional<String>> follow() {
        switch (lookUp()) {
            case SecretLookup.Refused(SecretNote problem) -> throw usageError(problem.toString());
            case SecretLookup.Found found -> found.warning().ifPresent(note -> warn(note.toString()));
        }
        return () -> lookUp() instanceof SecretLookup.Found found
                ? Optional.of(found.secret().reveal())
                : Optional.empty();
    }

    private SecretLookup lookUp() {
        SecretName name = SecretName.MONITOR_TOKEN;
        Map<String, String> environment = System.getenv();
        return SecretLookup.of(name, environment, SecretLookup.fileOf(name, Optional.ofNullable(file), environment));
    }
}
