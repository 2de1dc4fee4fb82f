package io.ticketing.server.raft;

import io.ticketing.server.raft.RaftStatus.Role;
import java.util.Optional;

/**
 * A node as a cluster has it.
 *
 * @param raft where its log listens
 * @param role empty if it did not answer
 * @param votes whether it answered and has a say, which one that started without data has not at first
 */
public record Member(int slot, String raft, Optional<Role> role, boolean votes) {}
