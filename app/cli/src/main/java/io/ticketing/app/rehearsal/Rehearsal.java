package io.ticketing.app.rehearsal;

import io.ticketing.app.boot.Main;
import java.io.IOException;

/**
 * Does in one process and some seconds what the program does in its life: commands, the demo, and a cluster whose nodes all lead in turn.
 * Java, told to write a cache, keeps what was loaded and how often it ran, and every start from that cache is quicker; so is a
 * node's first time as the leader, for which its clients wait.
 */
public final class Rehearsal {
    private static final String SECONDS = "10";

    private Rehearsal() {}

    /** Ends with 0, or with 1 when something of it failed. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        CommandsRehearsal.run();
        LeadersInTurn leaders = new LeadersInTurn();
        Thread cluster = Thread.ofPlatform().name("rehearsal-cluster").start(leaders);
        int code = Main.run("demo", "--port", "0", "--seconds", SECONDS);
        cluster.join();
        leaders.problem()
                .ifPresent(problem -> System.err.println("ticketing: the cluster was not rehearsed: " + problem));
        System.exit(code == 0 && leaders.problem().isEmpty() ? 0 : 1);
    }
}
