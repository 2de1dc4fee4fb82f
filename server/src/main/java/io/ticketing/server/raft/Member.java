package io.ticketing.server.raft;

import io.ticketing.server.raft.RaftStatus.Role;
import java.util.Optional;

/**
 * A member of a cluster.
 *
 * @param raft the address of the member's raft port
 * @param role its Raft role, or empty if it did not answer the status request
 * @param votes whether it answered and may vote; a node that started without data may not vote at first
 */
public record Member(int slot, String raft, Optional<Role> role, boolean votes) {}
