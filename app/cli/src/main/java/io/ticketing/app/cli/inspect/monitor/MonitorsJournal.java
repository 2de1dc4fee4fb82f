package io.ticketing.app.cli.inspect.monitor;

import io.ticketing.app.operations.analysis.journal.JournalWriter;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.app.operations.state.Nodes;
import io.ticketing.app.operations.state.session.JournalLink;
import io.ticketing.observer.proto.Judge;
import io.ticketing.problem.Problem;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The monitor's way to the journal of its server, with the token for it. Use this class only on the monitor's thread. */
final class MonitorsJournal {
    private static final long READ_EVERY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Supplier<Optional<String>> source;

    /** The sessions' threads read this, and must not wait for a file. */
    private volatile String token;

    private long readNanos;
    private boolean stoodBy;
    private final Judge identity;
    private JournalLink link;
    private JournalWriter writer;

    MonitorsJournal(Judge identity, Supplier<Optional<String>> source, long nowNanos) {
        this.identity = identity;
        link = newLink();
        writer = JournalWriter.of(identity, link);
        this.source = source;
        token = source.get().orElse("");
        readNanos = nowNanos;
    }

    private JournalLink newLink() {
        return JournalLink.ofMonitor(identity, () -> token.getBytes(StandardCharsets.UTF_8));
    }

    JournalLink link() {
        return link;
    }

    JournalWriter writer() {
        return writer;
    }

    /** Forgets all that was read from a server or is still to be written to it. */
    void beginAfresh() {
        link = newLink();
        writer = JournalWriter.of(identity, link);
    }

    /** Reads the token again every few seconds. While its file cannot be read, the last one stays in use. */
    void refreshToken(long nowNanos) {
        if (nowNanos - readNanos >= READ_EVERY_NANOS) {
            readNanos = nowNanos;
            source.get().ifPresent(next -> token = next);
        }
    }

    /** Returns why the journal does not get what the monitor concludes, with the next step. */
    Optional<String> problem(Nodes nodes) {
        return nodes.otherServer()
                .map(other -> other.what() + " Restart the monitor if that is the server to watch.")
                .or(() -> link.problem().map(Problem::toString))
                .map(why -> "The monitor " + (identity.getBuiltIn() ? "" : "pages as usual, but ")
                        + "cannot write the server's journal. " + why);
    }

    /** Returns a sentence if the monitor has begun or ceased to stand by since the last call. */
    Optional<String> changeOfRole() {
        if (writer.standsBy() == stoodBy) {
            return Optional.empty();
        }
        stoodBy = writer.standsBy();
        String other = link.journal()
                .judge()
                .map(judge -> Judges.name(judge).toString())
                .orElse("Another monitor");
        return Optional.of(
                stoodBy
                        ? other + " writes the journal. This one stands by, and pages as usual."
                        : "This monitor writes the journal now.");
    }
}
