package io.ticketing.app.operations.action.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.app.operations.state.RequestStatus.NextHolder;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuditTrailTest {
    private static final Key KEY = Key.of("order:1");
    private static final Target TARGET = Target.at(new HostPort("10.0.3.1", 5225));
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private final List<AuditLine> written = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();
    private Optional<String> disk = Optional.empty();
    private final AuditTrail trail = new AuditTrail(
            line -> append(line).map(Problem::verbatim),
            InstantSource.fixed(NOON),
            "ada",
            "run",
            problem -> problems.add(problem.toString()));

    private Optional<String> append(AuditLine line) {
        if (disk.isEmpty()) {
            written.add(line);
        }
        return disk;
    }

    private static RequestEntry forced(RequestStatus status) {
        RequestEntry entry =
                RequestEntry.release(1, RequestEntry.Kind.FORCE_RELEASE, KEY, 5_012, "the holder hangs", 0);
        return entry.ended(status, 0);
    }

    private Optional<String> begin() {
        return trail.begin(
                        TARGET, "10.0.3.1:5225", forced(new RequestStatus.Running()), KeySet.of(KEY, Key.of("stock:A")))
                .map(Problem::toString);
    }

    @Test
    void aRequestIsLoggedBeforeItIsSent() {
        assertThat(begin()).isEmpty();

        assertThat(written)
                .containsExactly(new AuditLine(
                        "run-1",
                        AuditLine.Stage.INTENT,
                        "2026-01-01T12:00:00Z",
                        "ada",
                        "10.0.3.1:5225",
                        "10.0.3.1:5225",
                        "force release",
                        "order:1",
                        List.of("stock:A"),
                        "5012",
                        "",
                        "",
                        "the holder hangs",
                        "",
                        "",
                        null,
                        null));
    }

    @Test
    void anOutcomeIsLoggedEachTimeItChanges() {
        begin();
        trail.follow(List.of(forced(new RequestStatus.Released(new NextHolder.NotYetKnown()))));
        trail.follow(List.of(forced(new RequestStatus.Released(new NextHolder.NotYetKnown()))));
        trail.follow(List.of(forced(new RequestStatus.Released(new NextHolder.HeldBy(7, 5_013, "10.0.3.8:1")))));

        assertThat(written).extracting(AuditLine::outcome).containsExactly("", "released", "released");
        assertThat(written).extracting(AuditLine::tokenAfter).containsExactly("", "", "5013");
        assertThat(written).extracting(AuditLine::id).containsOnly("run-1");
    }

    @Test
    void aLostReplyIsLoggedAsUnknownAndLaterWithTheKeysState() {
        begin();
        trail.follow(List.of(forced(new RequestStatus.Unknown(Problem.verbatim("No reply came.")))));
        trail.follow(List.of(forced(new RequestStatus.StillHeld())));

        assertThat(written).extracting(AuditLine::outcome).containsExactly("", "unknown", "unknown, still held");
    }

    @Test
    void aRequestStillRunningAtExitIsLoggedAsUnknown() {
        begin();
        trail.follow(List.of(forced(new RequestStatus.Running())));
        trail.close();

        assertThat(written.getLast().outcome()).isEqualTo("unknown");
        assertThat(written.getLast().detail()).contains("exited");
    }

    @Test
    void aRequestRemovedFromTheListWithoutAnOutcomeIsLoggedAsUnknown() {
        begin();
        trail.follow(List.of());
        assertThat(written).as("not listed yet").hasSize(1);
        trail.follow(List.of(forced(new RequestStatus.Running())));
        trail.follow(List.of());

        assertThat(written).extracting(AuditLine::outcome).containsExactly("", "unknown");
    }

    @Test
    void beginReturnsAnErrorIfTheRequestCannotBeLogged() {
        disk = Optional.of("The disk is full.");

        assertThat(begin()).hasValueSatisfying(why -> assertThat(why).contains("The disk is full."));
    }

    @Test
    void anUnwrittenOutcomeIsReportedAndWrittenLater() {
        begin();
        disk = Optional.of("The disk is full.");
        trail.follow(List.of(forced(new RequestStatus.Released(new NextHolder.Nobody()))));

        assertThat(problems).singleElement().asString().contains("The disk is full.", "are not affected");

        disk = Optional.empty();
        trail.close();

        assertThat(written).extracting(AuditLine::outcome).containsExactly("", "released");
    }

    @Test
    void theNodeIsLoggedWithItsTunnel() {
        RequestEntry request = forced(new RequestStatus.Running());
        assertThat(trail.begin(TARGET.with(Tunnel.parse("ssh:ops@db7")), "127.0.0.1:5225", request, KeySet.of(KEY)))
                .isEmpty();

        assertThat(written).extracting(AuditLine::node).containsExactly("127.0.0.1:5225 via ssh:ops@db7");
    }
}
