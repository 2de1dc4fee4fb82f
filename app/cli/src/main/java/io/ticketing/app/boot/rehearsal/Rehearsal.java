package io.ticketing.app.boot.rehearsal;

import io.ticketing.app.boot.Main;
import java.io.IOException;

/**
 * The training run for the JVM's AOT cache. In one process and a few seconds, it runs the commands, the demo and a
 * cluster whose nodes each lead once. The JVM caches the loaded classes and the method profiles. That speeds up every
 * later start, and also a node's first takeover as leader, during which clients wait.
 */
public final class Rehearsal {
    private static final String SECONDS = "10";

    private Rehearsal() {}

    /** Exits with code 0, or with 1 if a part of the run failed. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        CommandsRehearsal.run();
        LeadershipRotation leaders = new LeadershipRotation();
        Thread cluster = Thread.ofPlatform().name("rehearsal-cluster").start(leaders);
        int code = Main.run("demo", "--port", "0", "--seconds", SECONDS);
        cluster.join();
        leaders.problem()
                .ifPresent(
                        problem -> System.err.println("ticketing: the training run of the cluster failed: " + problem));
        System.exit(code == 0 && leaders.problem().isEmpty() ? 0 : 1);
    }
}
