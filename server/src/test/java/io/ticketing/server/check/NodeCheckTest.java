package io.ticketing.server.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ClusterConfigs;
import io.ticketing.server.config.ClusterNode;
import io.ticketing.server.raft.Member;
import io.ticketing.server.raft.MemberList;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeCheckTest {
    @ParameterizedTest
    @CsvSource({"0, true, FINE, WARNING", "0, false, FINE, WRONG", "1, true, WRONG, WARNING"})
    void versionsAreJudgedBesideTheMembership(
            int memberSlot, boolean hasUpgradedMajority, StartFinding.Status membership, StartFinding.Status versions) {
        ClusterNode node = new ClusterNode(Map.of(), HostPort.DEFAULT, HostPort.DEFAULT);
        NodeCheck check = new NodeCheck(
                ClusterConfigs.plain(0, List.of(node), Path.of("unused"), IdentityFingerprint.parse("ab".repeat(32))));
        Member member = new Member(memberSlot, "node:6225", Optional.empty(), false);

        assertThat(check.judge(new MemberList(List.of(member), Optional.of("Some are outdated."), hasUpgradedMajority)))
                .extracting(StartFinding::status)
                .containsExactly(membership, versions);
    }
}
