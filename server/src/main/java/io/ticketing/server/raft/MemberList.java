package io.ticketing.server.raft;

import java.util.List;
import java.util.Optional;

/**
 * What one poll of a cluster has found. This record is immutable.
 *
 * @param members the members in the order of their slots; empty if no node has answered
 * @param outdatedNodes a message for the operator, if nodes run a version that this one cannot work with
 * @param hasUpgradedMajority whether the configured node would make a majority with nodes that are not outdated
 */
public record MemberList(List<Member> members, Optional<String> outdatedNodes, boolean hasUpgradedMajority) {
    public MemberList {
        members = List.copyOf(members);
    }
}
