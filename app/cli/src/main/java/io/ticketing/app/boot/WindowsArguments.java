package io.ticketing.app.boot;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Recovers the Unicode arguments of this process from Windows. Java converts arguments to the system's code page, where
 * every missing character becomes a question mark, so two different Korean keys would name the same lock.
 */
final class WindowsArguments {
    private WindowsArguments() {}

    /**
     * Returns the arguments as they were typed. On systems other than Windows it returns {@code fromJava} unchanged.
     */
    static String[] restore(String[] fromJava) {
        if (!System.getProperty("os.name").startsWith("Windows")) {
            return fromJava;
        }
        List<String> line = commandLine();
        // If the launcher of an installed package started this process, the command line contains no main class.
        int first = System.getProperty("jpackage.app-path") != null ? 1 : line.indexOf(Main.class.getName()) + 1;
        List<String> typed = line.subList(first, line.size());
        Charset codePage = Charset.forName(System.getProperty("sun.jnu.encoding"));
        // If no character was lost, prefer Java's arguments: Java has expanded patterns such as *.yaml, which Windows
        // shells do not do.
        return first == 0 || typed.stream().allMatch(codePage.newEncoder()::canEncode)
                ? fromJava
                : typed.toArray(String[]::new);
    }

    /**
     * Asks Windows for the command line. It is called once per process, so the memory that Windows allocates is never
     * freed.
     */
    @SuppressWarnings("restricted")
    private static List<String> commandLine() {
        MemorySegment line = new ForeignLibrary("kernel32")
                .returningAddress("GetCommandLineW")
                .address();
        MemorySegment count = Arena.ofAuto().allocate(JAVA_INT);
        return new ForeignLibrary("shell32")
                .returningAddress("CommandLineToArgvW", ADDRESS, ADDRESS)
                .address(line, count)
                .reinterpret(count.get(JAVA_INT, 0) * ADDRESS.byteSize())
                .elements(ADDRESS)
                .map(word ->
                        word.get(ADDRESS, 0).reinterpret(Integer.MAX_VALUE).getString(0, StandardCharsets.UTF_16LE))
                .toList();
    }
}
