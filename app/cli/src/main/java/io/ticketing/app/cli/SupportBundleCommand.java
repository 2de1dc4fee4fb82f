package io.ticketing.app.cli;

import io.ticketing.app.support.SupportBundle;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing support-bundle}. */
@CommandLine.Command(
        name = "support-bundle",
        description = "Put versions, settings, logs and facts of this machine into a zip file, without tokens.",
        footer = {"  ticketing support-bundle help.zip"})
final class SupportBundleCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "FILE.zip", description = "A file that is not there yet.")
    private Path file = Path.of("ticketing-support.zip");

    @Override
    ExitCode run() {
        try {
            List<String> names = SupportBundle.ofThisProgram().writeTo(file);
            words().line(file + " holds " + String.join(", ", names)
                    + ". Tokens are left out; look through it before you give it to anybody.");
            return ExitCode.OK;
        } catch (FileAlreadyExistsException there) {
            return fail(ExitCode.USAGE, file + " is there already; name another file.");
        } catch (IOException failed) {
            return fail(ExitCode.USAGE, file + " cannot be written (" + failed + "); name another file.");
        }
    }
}
