package io.ticketing.server.cluster.sim;

/** A kind of fault that the simulation injects. */
enum SimFault {
    KILLED,
    STOPPED,
    GIVEN_A_SNAPSHOT,
    /**
     * The leader received nothing from the other nodes and was replaced. They may have kept the entries that it sent.
     */
    LEADER_DEAF,
    /** The other nodes received nothing from the leader and replaced it. The old leader learned of that. */
    LEADER_UNHEARD,
    LEADER_WITHOUT_CLIENTS,
    FOLLOWER_WITHOUT_CLIENTS
}
