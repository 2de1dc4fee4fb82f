package io.ticketing.installer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The script that takes the place of jpackage's launcher on Linux. That one asks rpm and dpkg at every start which package it is of,
 * and has the same options for every command.
 */
final class LinuxLauncher {
    private LinuxLauncher() {}

    /**
     * Puts it into the program folder, and takes jpackage's out.
     *
     * @param options of Java for every command, with {@code $APPDIR} for the folder of the jars
     */
    static void install(Path checkout, Path program, List<String> options) throws IOException {
        String quoted = options.stream()
                .map(option -> '"' + option.replace("$APPDIR", "$_ticketing_app") + '"')
                .collect(Collectors.joining(" \\\n  "));
        String script = Files.readString(checkout.resolve("installer/linux/launcher"));
        Files.writeString(program.resolve("bin/ticketing"), script.replace("@OPTIONS@", quoted));
        // The name that ps and top show.
        Path java = program.resolve("lib/runtime/bin/java");
        Files.copy(java, java.resolveSibling("ticketing"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.delete(program.resolve("lib/app/ticketing.cfg"));
        Files.deleteIfExists(program.resolve("lib/libapplauncher.so"));
    }
}
