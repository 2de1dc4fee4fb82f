package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.server.raft.rpc.PeerMap;
import io.ticketing.server.raft.rpc.PeerSecurity;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberAddressesTest {
    private static final HostPort CONFIGURED = new HostPort("127.0.0.1", 1);
    private static final HostPort LOGGED = new HostPort("127.0.0.1", 2);

    @TempDir
    private Path directory;

    @Test
    void aReplacedMachineIsNotContactedAfterARestart() throws IOException {
        assertThat(afterAFailure(List.of(CONFIGURED, LOGGED))).contains(LOGGED);
    }

    @Test
    void aPortThatOnlyTheSettingsHaveIsTried() throws IOException {
        assertThat(afterAFailure(List.of(LOGGED))).contains(CONFIGURED);
    }

    @Test
    void aDamagedLineDoesNotAffectOtherLines() throws IOException {
        Path file = Files.writeString(
                directory.resolve("addresses"), "\u00FF\nslot-2 " + LOGGED, StandardCharsets.ISO_8859_1);

        assertThat(new MemberAddresses(file).has(RaftPeers.idOf(2), LOGGED)).isTrue();
    }

    private Optional<HostPort> afterAFailure(List<HostPort> inTheLog) throws IOException {
        Path file = directory.resolve("addresses");
        new MemberAddresses(file)
                .add(inTheLog.stream()
                        .map(address -> RaftPeers.peer(2, address).getRaftPeerProto())
                        .toList());
        try (PeerMap peers = new PeerMap(List.of(RaftPeers.peer(2, CONFIGURED)), false, new PeerSecurity.None())) {
            peers.neverFallBackTo(new MemberAddresses(file)::has);
            peers.add(List.of(RaftPeers.peer(2, LOGGED)));
            peers.tryOtherThan(RaftPeers.idOf(2), LOGGED);
            return peers.addressOf(RaftPeers.idOf(2));
        }
    }
}
