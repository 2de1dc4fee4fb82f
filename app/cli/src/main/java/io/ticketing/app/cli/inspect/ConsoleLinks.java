package io.ticketing.app.cli.inspect;

import io.ticketing.app.cli.base.ShellWords;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.protocol.Key;
import java.time.Instant;
import java.util.Optional;

/** Writes the {@code ticketing://} links that open a server's findings in the console. */
@FunctionalInterface
public interface ConsoleLinks {
    /** Returns the link to a key, or to the whole server, at a moment. */
    String to(Optional<Key> key, Instant moment);

    /** Returns the links that lead to this server by its addresses. */
    static ConsoleLinks of(Target server) {
        return (key, moment) -> ProfileLink.write(server, LinkedPlace.of(key, moment));
    }

    /** Returns the link to a finding's most important key, at the given time or else when an ended finding was last seen. */
    default String to(Finding finding, ClockMapping now) {
        return to(
                finding.keys().stream().findFirst(),
                Instant.ofEpochMilli(now.wallMillisAt(finding.untilNanos().orElse(now.nowNanos()))));
    }

    /** Returns the command that opens a link. */
    static String command(String link) {
        return "ticketing console " + ShellWords.quoted(link);
    }
}
