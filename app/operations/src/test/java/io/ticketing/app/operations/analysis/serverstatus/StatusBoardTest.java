package io.ticketing.app.operations.analysis.serverstatus;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.serverstatus.ServerStatus.NotChecked;
import io.ticketing.app.operations.analysis.serverstatus.ServerStatus.Obstacle;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class StatusBoardTest {
    private static final ServerStatus DOWN = new ServerStatus.Unreachable(Problem.verbatim("Down."));

    private final Queue<Runnable> running = new ArrayDeque<>();
    private final List<String> checked = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private Supplier<ServerStatus> answer = () -> DOWN;
    private final StatusBoard board = new StatusBoard(
            server -> {
                checked.add(server.name());
                return answer.get();
            },
            running::add,
            () -> now);

    private static Profile server(String name, String tunnel) {
        Target target = Target.at(new HostPort(name, 5225)).named(name).with(Tunnel.parse(tunnel));
        return Profile.of(target, "", ProfileMarks.NONE, TokenStorage.NONE);
    }

    /** Runs checks until none is due, and returns the names of their servers. */
    private List<String> settle(List<Profile> saved, List<Profile> visible) {
        checked.clear();
        board.advance(saved, visible);
        while (!running.isEmpty()) {
            running.remove().run();
            board.advance(saved, visible);
        }
        return List.copyOf(checked);
    }

    @Test
    void ofFiveHundredServersAFewAreCheckedAtATimeAndTheVisibleOnesFirst() {
        List<Profile> saved =
                IntStream.range(0, 500).mapToObj(i -> server("db" + i, "")).toList();
        List<Profile> visible = List.of(saved.get(400));

        board.advance(saved, visible);
        board.advance(saved, visible);

        assertThat(running).hasSize(StatusBoard.MAX_RUNNING);
        assertThat(settle(saved, visible)).startsWith("db400").hasSize(500).doesNotHaveDuplicates();
    }

    @Test
    void aFinishedCheckStartsNoOtherWhileThePageIsHidden() {
        board.advance(IntStream.range(0, 20).mapToObj(i -> server("db" + i, "")).toList(), List.of());

        while (!running.isEmpty()) {
            running.remove().run();
        }

        assertThat(checked).hasSize(StatusBoard.MAX_RUNNING);
    }

    @Test
    void onlyVisibleServersWithoutAProgramAreCheckedOften() {
        List<Profile> saved = List.of(server("seen", ""), server("ssh", "ssh:bastion"), server("hidden", ""));
        List<Profile> visible = saved.subList(0, 2);
        settle(saved, visible);

        now = now.plus(StatusBoard.VISIBLE_INTERVAL).minusSeconds(1);
        assertThat(settle(saved, visible)).isEmpty();
        now = now.plusSeconds(1);
        assertThat(settle(saved, visible)).containsExactly("seen");
        assertThat(board.resultOf(saved.getLast())).contains(new StatusBoard.Result(DOWN, Instant.EPOCH));
        now = now.plus(StatusBoard.SLOW_INTERVAL);
        assertThat(settle(saved, visible)).hasSize(3);
    }

    @Test
    void aFailedLoginIsNotRepeatedForAnyServerUntilTheUserAsks() {
        List<Profile> saved = List.of(server("a", "ssh:bastion"), server("b", "ssh:bastion"));
        answer = () -> new NotChecked(Obstacle.SSH_LOGIN);

        assertThat(settle(saved, saved)).containsExactly("a");
        assertThat(board.resultOf(saved.getLast()).orElseThrow().status())
                .isEqualTo(new NotChecked(Obstacle.TUNNELS_PAUSED));
        now = now.plus(Duration.ofDays(1));
        board.opened(server("other", "").target().orElseThrow());
        assertThat(settle(saved, saved)).isEmpty();

        board.checkAgain();
        assertThat(settle(saved, saved)).hasSize(1);

        answer = () -> DOWN;
        board.opened(saved.getFirst().target().orElseThrow());
        assertThat(settle(saved, saved)).hasSize(2);
    }

    @Test
    void manySshHostsThatMayShareAJumpHostCauseOnlyAFewFailedLogins() {
        List<Profile> saved = IntStream.range(0, 50)
                .mapToObj(i -> server("db" + i, "ssh:host" + i))
                .toList();
        answer = () -> new ServerStatus.TunnelFailed(Problem.verbatim("Ended."));

        assertThat(settle(saved, saved)).hasSize(StatusBoard.MAX_FAILED_TUNNELS);
    }

    @Test
    void aMissingTokenIsTriedAgainOnlyAfterTheUserHasOpenedAServer() {
        List<Profile> saved = List.of(server("a", ""));
        answer = () -> new NotChecked(Obstacle.PASSPHRASE);
        settle(saved, saved);

        now = now.plus(Duration.ofDays(1));
        assertThat(settle(saved, saved)).isEmpty();
        board.opened(server("b", "").target().orElseThrow());
        assertThat(settle(saved, saved)).containsExactly("a");
    }
}
