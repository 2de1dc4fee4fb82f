package io.ticketing.app.operations.settings.discovery;

import static io.ticketing.app.operations.state.ClusterObservations.client;
import static io.ticketing.app.operations.state.ClusterObservations.observer;
import static io.ticketing.app.operations.state.ClusterObservations.welcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.ProfileMarks;
import io.ticketing.app.operations.settings.Profiles;
import io.ticketing.app.operations.settings.SettingsFile;
import io.ticketing.app.operations.settings.TokenStorage;
import io.ticketing.app.operations.state.FoundCluster;
import io.ticketing.observer.ObserverSession;
import io.ticketing.observer.ObserverSubscription;
import io.ticketing.observer.Signal;
import io.ticketing.observer.proto.Mode;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterSearchTest {
    private static final Target SAVED = Target.at(client(0));

    private final Map<HostPort, Signal> replies = new HashMap<>();
    private final List<HostPort> asked = new ArrayList<>();
    private final List<HostPort> closed = new ArrayList<>();
    private final List<String> notices = new ArrayList<>();
    private Target profile = SAVED;
    private RememberedNodes memory;

    @TempDir
    private Path folder;

    @BeforeEach
    void rememberThreeNodes() {
        memory = new RememberedNodes(
                new SettingsFile(folder.resolve("console.json")),
                () -> Profiles.NONE.with(Profile.of(profile, "", ProfileMarks.NONE, TokenStorage.NONE)));
        memory.learn(SAVED, welcome(0));
    }

    @Test
    void rememberedNodesAreNotAskedWhileTheSavedOneAnswers() throws InterruptedException {
        answers(0, welcome(0));

        assertThat(find().orElseThrow().toObserve(SAVED)).isEqualTo(SAVED);
        assertThat(asked).containsExactly(observer(0));
        assertThat(notices).isEmpty();
    }

    @Tag("slow")
    @Test
    void aSavedNodeThatStaysSilentIsReplacedWithTheAddressesOfItsWire() throws InterruptedException {
        replies.put(observer(0), new Signal.Connecting(observer(0), 1));
        answers(2, welcome(2));

        assertThat(find().orElseThrow().addressesToTry()).containsExactly(client(2), client(0), client(1));
        assertThat(notices).containsExactly("remembered.used");
    }

    @Test
    void otherServersAtRememberedAddressesAreNotUsedAndAreForgotten() throws InterruptedException {
        answers(1, welcome(1).toBuilder().setMode(Mode.MODE_SINGLE).build());
        answers(2, withHost(welcome(2), 0, "10.9.9.9"));

        assertThat(find()).isEmpty();
        assertThat(notices).containsExactly("remembered.foreign", "remembered.foreign");
        assertThat(memory.of(SAVED)).isEmpty();
    }

    @Test
    void aNewServerAtTheSavedAddressWinsOverTheOldCluster() throws InterruptedException {
        answers(0, Welcome.newBuilder().setServerId("single").build());
        answers(1, welcome(1));

        assertThat(find()).isEmpty();
        assertThat(memory.of(SAVED)).isEmpty();
    }

    @Test
    void theMemorySurvivesAnOutageAndFollowsAChangeOfMembers() throws InterruptedException {
        assertThat(find()).isEmpty();
        answers(1, withHost(welcome(1), 2, "10.9.9.9"));

        assertThat(find()).isPresent();
        assertThat(memory.of(SAVED)).containsExactly(observer(1), new HostPort("10.9.9.9", 5325));
    }

    @Test
    void anEditedAddressOrTunnelHasNoMemory() {
        for (Target edited : List.of(Target.at(client(1)), SAVED.with(Tunnel.parse("ssh:bastion")))) {
            profile = edited;
            assertThat(memory.of(edited)).isEmpty();
            assertThat(memory.of(SAVED)).isEmpty();
        }
        memory.learn(profile, welcome(0));
        profile = SAVED;
        assertThat(memory.of(SAVED)).isEmpty();
    }

    @Test
    void anObserverAddressThatIsNotSavedDoesNotChangeTheMemory() {
        Target typed = new Target("typed", client(0), new HostPort("10.9.9.9", 5325));

        memory.learn(typed, withHost(welcome(0), 1, "10.9.9.8"));

        assertThat(memory.of(SAVED)).containsExactly(observer(1), observer(2));
    }

    @Test
    void aDamagedFileIsReplaced() throws IOException {
        Files.writeString(folder.resolve("nodes.properties"), "a=\\uZZ");
        assertThat(memory.of(SAVED)).isEmpty();

        memory.learn(SAVED, welcome(0));

        assertThat(memory.of(SAVED)).containsExactly(observer(1), observer(2));
    }

    @ParameterizedTest
    @CsvSource({
        "localhost,, 127.0.0.1, true",
        "localhost,, 10.9.9.9, false",
        "DB1, ssh:gate, db1.inner, true",
        "db1, ssh:gate, db10, false",
        "127.0.0.1, ssh:ops@db1, db1, true",
        "127.0.0.1, ssh:gate, db1, false"
    })
    void anotherSpellingOfTheSavedHostCounts(String saved, String tunnel, String listed, boolean isMember) {
        Target target = Target.at(new HostPort(saved, 5225)).with(tunnel == null ? Tunnel.NONE : Tunnel.parse(tunnel));

        assertThat(Membership.confirm(target, observer(1), withHost(welcome(1), 0, listed))
                        .isPresent())
                .isEqualTo(isMember);
    }

    private static Welcome withHost(Welcome welcome, int slot, String host) {
        Welcome.Builder changed = welcome.toBuilder();
        changed.getNodesBuilder(slot)
                .setObserverAddress(host + ":5325")
                .getListenersBuilderList()
                .forEach(listener -> listener.setAddress(
                        listener.getAddress().replace(client(slot).host(), host)));
        return changed.build();
    }

    private void answers(int slot, Welcome welcome) {
        replies.put(observer(slot), new Signal.Connected(observer(slot), welcome));
    }

    private Optional<FoundCluster> find() throws InterruptedException {
        Optional<FoundCluster> found = ClusterSearch.find(
                SAVED, memory, (node, _, signals) -> open(node, signals), notice -> notices.add(notice.code()));
        assertThat(closed).isEqualTo(asked);
        return found;
    }

    private ObserverSession open(HostPort node, Consumer<Signal> signals) {
        asked.add(node);
        signals.accept(replies.getOrDefault(node, new Signal.Lost(node, Problem.of("nobody.listens", node), 0)));
        return new ObserverSession() {
            @Override
            public void subscribe(ObserverSubscription subscription) {}

            @Override
            public void close() {
                closed.add(node);
            }
        };
    }
}
