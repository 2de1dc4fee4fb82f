package io.ticketing.app.cli.inspect;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.LinkedPlace;
import io.ticketing.app.operations.settings.ProfileLink;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.shell.Shell;
import java.time.Instant;
import java.util.function.Supplier;

/** Writes the {@code ticketing://} links that open a server's findings in the console. */
@FunctionalInterface
public interface ConsoleLinks {
    String to(LinkedPlace place);

    /** Returns the links that lead to this server by its addresses. */
    static ConsoleLinks of(Target server) {
        return place -> ProfileLink.write(server, place);
    }

    /** Returns links that take a time of this machine, and give it by the server's clock, which every reader shares. */
    default ConsoleLinks byClockOf(Supplier<Journal> server) {
        return place -> to(place.shiftedBy(
                server.get().aheadMillisOf(new ClockMapping(System.nanoTime(), System.currentTimeMillis()))));
    }

    /** Returns the link to a finding's most important key, at the given time or else when an ended finding was last seen. */
    default String to(Finding finding, ClockMapping now) {
        return to(LinkedPlace.of(
                finding.keys().stream().findFirst(),
                Instant.ofEpochMilli(now.wallMillisAt(finding.untilNanos().orElse(now.nowNanos())))));
    }

    /** Returns the command that opens a link in any shell. The annotation "command" in alerts.yml does the same. */
    static String command(String link) {
        return Shell.ANY.line("ticketing", "console", ProfileLink.forShells(link));
    }
}
