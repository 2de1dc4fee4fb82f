package io.ticketing.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Installs the script that replaces jpackage's launcher on Linux. That launcher queries rpm and dpkg at every start,
 * and cannot use different JVM options for different commands.
 */
final class LinuxLauncher {
    private LinuxLauncher() {}

    /**
     * Writes the script into the program directory, and removes jpackage's launcher.
     *
     * @param options the JVM options for every command, in which {@code $APPDIR} stands for the directory of the jars
     */
    static void install(Path checkout, Path program, List<String> options) throws IOException {
        String quoted = options.stream()
                .map(option -> '"' + option.replace("$APPDIR", "$_ticketing_app") + '"')
                .collect(Collectors.joining(" \\\n  "));
        String script = Files.readString(checkout.resolve("installer/linux/launcher"));
        Files.writeString(program.resolve("bin/ticketing"), script.replace("@OPTIONS@", quoted));
        // The script runs this copy of java, so that ps and top show the name "ticketing".
        Path java = program.resolve("lib/runtime/bin/java");
        Files.copy(java, java.resolveSibling("ticketing"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.delete(program.resolve("lib/app/ticketing.cfg"));
        Files.deleteIfExists(program.resolve("lib/libapplauncher.so"));
    }
}
