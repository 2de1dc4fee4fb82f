package io.ticketing.app.boot;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import io.ticketing.app.foreign.ForeignLibrary;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Java on Windows passes its arguments through the system's code page, where every letter that this lacks becomes a question mark: two
 * Korean keys would be the same lock. Windows itself still has them whole.
 */
final class WindowsArguments {
    private WindowsArguments() {}

    /** The arguments of this process, given those that Java passed on. On other systems those themselves. */
    static String[] restore(String[] fromJava) {
        if (!System.getProperty("os.name").startsWith("Windows")) {
            return fromJava;
        }
        List<String> line = commandLine();
        // The launcher of an installed package names no class.
        int first = System.getProperty("jpackage.app-path") != null ? 1 : line.indexOf(Main.class.getName()) + 1;
        List<String> typed = line.subList(first, line.size());
        Charset codePage = Charset.forName(System.getProperty("sun.jnu.encoding"));
        // Where nothing was lost, Java's are better: it has expanded *.yaml, which no shell does here.
        return first == 0 || typed.stream().allMatch(codePage.newEncoder()::canEncode)
                ? fromJava
                : typed.toArray(String[]::new);
    }

    /** Read once for a process, so what Windows allocates for it is not freed. */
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
