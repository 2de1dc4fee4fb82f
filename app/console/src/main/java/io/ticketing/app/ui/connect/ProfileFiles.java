package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.ProfileExchange;
import io.ticketing.file.TextFile;
import io.ticketing.file.UnreadableText;
import io.ticketing.file.WholeFile;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Hands profiles on and takes them in as files, on a worker; what comes of it is told on the JavaFX thread. */
final class ProfileFiles {
    private final Executor worker;
    private final Executor fx;

    /** Reads and writes on {@code worker}. */
    ProfileFiles(Executor worker, Executor fx) {
        this.worker = worker;
        this.fx = fx;
    }

    /** What came of it. */
    sealed interface Done {
        /** Written there. */
        record Exported(Path to) implements Done {}

        /** Read. */
        record Imported(List<Profile> profiles) implements Done {}

        /** Nothing of it can be taken in; the sentence says why. */
        record NoProfiles(Path file, Problem problem) implements Done {}

        /** The disk said no. */
        record Failed(String cause) implements Done {}
    }

    void export(List<Profile> profiles, Path to, Consumer<Done> told) {
        run(told, () -> {
            WholeFile.writeDocument(to, out -> out.write(ProfileExchange.write(profiles)));
            return new Done.Exported(to);
        });
    }

    void read(Path from, Consumer<Done> told) {
        run(told, () -> {
            try {
                return switch (ProfileExchange.read(TextFile.bytes(from, ProfileExchange.MAX_BYTES))) {
                    case ProfileExchange.Read.Found(List<Profile> profiles) -> new Done.Imported(profiles);
                    case ProfileExchange.Read.Unreadable(Problem problem) -> new Done.NoProfiles(from, problem);
                };
            } catch (UnreadableText unreadable) {
                return new Done.NoProfiles(from, unreadable.problem());
            }
        });
    }

    /** Work on files. */
    private interface Work {
        Done work() throws IOException;
    }

    private void run(Consumer<Done> told, Work work) {
        worker.execute(() -> {
            Done done = done(work);
            fx.execute(() -> told.accept(done));
        });
    }

    private static Done done(Work work) {
        try {
            return work.work();
        } catch (IOException failed) {
            return new Done.Failed(failed.toString());
        }
    }
}
