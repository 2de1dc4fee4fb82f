package io.ticketing.app.cli.support;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.support.bundle.SupportBundle;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing support-bundle}. */
@CommandLine.Command(
        name = "support-bundle",
        description = "Collect versions, settings, logs and system information in a zip file, without tokens.",
        footer = {"  ticketing support-bundle help.zip"})
public final class SupportBundleCommand extends BaseCommand {
    @Parameters(index = "0", paramLabel = "FILE.zip", description = "The file to write. It must not exist yet.")
    private Path file = Path.of("ticketing-support.zip");

    @Override
    protected ExitCode run() {
        try {
            List<String> names = SupportBundle.ofThisProgram().writeTo(file);
            textOut()
                    .line(file + " contains " + String.join(", ", names)
                            + ". Tokens are left out. Review the file before you share it.");
            return ExitCode.OK;
        } catch (FileAlreadyExistsException there) {
            return fail(ExitCode.USAGE, file + " already exists. Choose another file name.");
        } catch (IOException failed) {
            return fail(
                    ExitCode.USAGE,
                    file + " cannot be written: " + AppProblem.ofWriting(failed) + ". Choose another path.");
        }
    }
}
