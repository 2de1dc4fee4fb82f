package io.ticketing.app.console.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.support.bundle.SupportBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SupportBundleActionTest {
    private final List<String> notices = new ArrayList<>();
    private final SupportBundleAction action = new SupportBundleAction(
            SupportBundle.ofThisProgram(), Runnable::run, Runnable::run, (_, text) -> notices.add(text));

    @TempDir
    private Path folder;

    @Test
    void theBundleReplacesTheChosenFile() throws IOException {
        Path file = Files.writeString(folder.resolve("help.zip"), "an older one");
        action.writeTo(file);

        try (ZipFile zip = new ZipFile(file.toFile())) {
            assertThat(zip.getEntry("about.txt")).isNotNull();
        }
        assertThat(notices).singleElement().asString().contains(file.toString(), "without tokens");
    }

    @Test
    void anUnwritablePathIsReported() {
        Path nowhere = folder.resolve("no-such-folder").resolve("help.zip");
        action.writeTo(nowhere);

        assertThat(notices).singleElement().asString().contains(nowhere + " cannot be written");
    }
}
