package io.ticketing.server.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FatalErrorHandlerTest {
    @Test
    void aDyingRaftThreadStopsTheNodeAndReportsItsNameAndCause(@TempDir Path directory) throws InterruptedException {
        List<String> said = new ArrayList<>();
        ThreadGroup ofRatis =
                new ThreadGroup(new FatalErrorHandler(new NodeFiles(directory), said::add).threads(), "division");

        Thread.ofPlatform()
                .group(ofRatis)
                .name("election")
                .start(() -> {
                    throw new IllegalStateException("no handles");
                })
                .join();

        assertThat(said).singleElement().asString().contains("thread election", "no handles", "start the server again");
    }

    @Test
    void aDamagedRemovalMessageIsStillReported(@TempDir Path directory) throws IOException {
        NodeFiles files = new NodeFiles(directory);
        Files.write(files.removed(), new byte[] {'O', 'u', 't', (byte) 0xFF});

        assertThatThrownBy(() -> FatalErrorHandler.checkNotRemoved(files)).hasMessageStartingWith("Out");
    }
}
