package io.ticketing.app.intent;

import io.ticketing.app.state.Target;
import io.ticketing.problem.Problem;

/** An embedded server and a cluster on this machine, for demos and teaching. */
public interface Sandbox extends AutoCloseable {
    /** Starts it if it does not run, with a demo load or without, and says where it is or why it is not. */
    Start start(boolean withLoad);

    /** Starts 3 or 5 nodes as processes of this machine if they do not run, and waits until they serve: before that they look lost. */
    Start startCluster(int nodes);

    /** Ends load, server and nodes. */
    @Override
    void close();

    /** What became of a start. */
    sealed interface Start {
        /** It runs here. */
        record Running(Target target) implements Start {}

        /** It does not, for this reason. */
        record Failed(Problem problem) implements Start {}
    }
}
