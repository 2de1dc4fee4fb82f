package io.ticketing.server.raft;

import java.util.List;
import java.util.Optional;

/**
 * What one poll of a cluster has found. This record is immutable.
 *
 * @param members the members in the order of their slots; empty if no node has answered
 * @param outdatedNodes a message for the operator, if nodes run a version that this one cannot work with
 */
public record MemberList(List<Member> members, Optional<String> outdatedNodes) {
    public MemberList {
        members = List.copyOf(members);
    }
}
