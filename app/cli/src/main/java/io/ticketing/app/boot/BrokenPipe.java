package io.ticketing.app.boot;

import io.ticketing.app.foreign.ForeignLibrary;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;

/** Tells a reader that has read enough, such as {@code head}, from output that is lost. Java has one type for both. */
final class BrokenPipe {
    private static final int STD_OUTPUT_HANDLE = -11;
    private static final int FILE_TYPE_PIPE = 3;

    private BrokenPipe() {}

    /** Whether a write to standard output that failed with this message, in the system's language, found no reader. */
    static boolean isCauseOf(String message) {
        return System.getProperty("os.name").startsWith("Windows") ? isWindowsPipe() : ownPipeFailsWith(message);
    }

    private static boolean ownPipeFailsWith(String message) {
        try {
            Pipe pipe = Pipe.open();
            try (Pipe.SinkChannel sink = pipe.sink()) {
                pipe.source().close();
                sink.write(ByteBuffer.allocate(1));
                return false;
            }
        } catch (IOException broken) {
            return message.equals(broken.getMessage());
        }
    }

    /** There Java's own pipes are sockets, which fail in other words. */
    private static boolean isWindowsPipe() {
        ForeignLibrary kernel = new ForeignLibrary("kernel32");
        MemorySegment output =
                kernel.returningAddress("GetStdHandle", ValueLayout.JAVA_INT).address(STD_OUTPUT_HANDLE);
        return kernel.returningNumber("GetFileType", ValueLayout.ADDRESS).number(output) == FILE_TYPE_PIPE;
    }
}
