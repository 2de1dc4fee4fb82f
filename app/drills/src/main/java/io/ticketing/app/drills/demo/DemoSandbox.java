package io.ticketing.app.drills.demo;

import io.ticketing.app.drills.demo.sandbox.EmbeddedSandbox;
import io.ticketing.app.drills.run.LocalLab;
import io.ticketing.app.operations.action.Intent;
import io.ticketing.app.operations.action.Sandbox;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.problem.Problem;
import io.ticketing.shell.Shell;
import java.io.IOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts a throwaway lock service and runs a demo script (a "story") against it. The script decides whether that
 * service is an embedded server or a local cluster. This class is not thread-safe.
 */
public final class DemoSandbox implements Sandbox {
    private static final int NODES = 3;

    private final Story story;
    private final Consumer<String> announce;
    private final EmbeddedSandbox embedded;
    private @Nullable StoryRun playing;
    private boolean hasMonitor;

    /**
     * Creates the sandbox without starting it.
     *
     * @param port the client port of the embedded server, or 0 for a free port
     * @param announce receives a line for the terminal with the address of the server or cluster
     */
    public DemoSandbox(Story story, int port, Consumer<String> announce) {
        this.story = story;
        this.announce = announce;
        this.embedded = new EmbeddedSandbox(_ -> () -> {}, port, announce);
    }

    /** Has a monitor write the journal while a story plays, and returns this sandbox. */
    public DemoSandbox withMonitor() {
        hasMonitor = true;
        return this;
    }

    @Override
    public Start start(boolean withLoad) {
        if (!withLoad) {
            endStory();
            return embedded.start(false);
        }
        Start started = story.needsCluster() ? embedded.startCluster(new Intent.StartLocalCluster(NODES)) : startShop();
        return started instanceof Start.Running(Target target) ? play(target) : started;
    }

    /**
     * Starts the embedded server and simulates its history, if the script runs on that server. A later call of
     * {@code start(true)} then returns sooner, or reports why the server cannot start. Unlike the other methods, this
     * one may be called from any thread, for example while the console builds its window.
     */
    public void prepare() {
        if (!story.needsCluster()) {
            var _ = startShop();
        }
    }

    private Start startShop() {
        return embedded.startSimulated(ShopLoad.HISTORY, story::beginShop);
    }

    private Start play(Target target) {
        StoryRun play = playing;
        if (play == null) {
            play = new StoryRun(embedded, target);
            playing = play;
            if (story.needsCluster()) {
                announce.accept("ticketing: the demo's cluster runs. Try: "
                        + Shell.local()
                                .line(
                                        "ticketing",
                                        "diagnose",
                                        "--server",
                                        target.clientText().replace(" ", "")));
            }
            try {
                story.begin(play);
            } catch (IOException cannot) {
                endStory();
                return new Start.Failed(Problem.from(cannot));
            }
            if (hasMonitor) {
                play.closeLater(new DemoMonitor(target));
            }
        }
        return new Start.Running(play.target());
    }

    @Override
    public Start startCluster(Intent.StartLocalCluster wanted) {
        return embedded.startCluster(wanted);
    }

    /** Returns the object that starts the local cluster and injects faults into it. */
    public LocalLab lab() {
        return embedded.lab();
    }

    private void endStory() {
        if (playing != null) {
            playing.close();
            playing = null;
        }
    }

    @Override
    public void close() {
        endStory();
        embedded.close();
    }
}
