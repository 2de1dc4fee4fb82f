package io.ticketing.benchmarks.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class OutageKindTest {
    @Test
    void eachKindKillsTwoNodesWithTheRolesThatItNames() {
        for (OutageKind kind : OutageKind.ALL) {
            for (int leader = 0; leader < Service.SIZE; leader++) {
                for (int direction : List.of(1, -1)) {
                    int returning = kind.returning(leader, direction);
                    int absent = kind.absent(leader, direction);
                    assertThat(List.of(returning, absent))
                            .doesNotHaveDuplicates()
                            .isSubsetOf(0, 1, 2);
                    assertThat(returning == leader).isEqualTo(kind.victims() == OutageKind.Victims.LEADER_RETURNS);
                    assertThat(absent == leader).isEqualTo(kind.victims() == OutageKind.Victims.FOLLOWER_RETURNS);
                }
            }
        }
    }
}
