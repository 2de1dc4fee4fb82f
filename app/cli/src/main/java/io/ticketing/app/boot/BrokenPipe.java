package io.ticketing.app.boot;

import io.ticketing.app.operations.platform.foreign.ForeignLibrary;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;

/**
 * Distinguishes a closed pipe, as when {@code head} has read enough, from a real write error. Java throws the same
 * exception type for both.
 */
final class BrokenPipe {
    private static final int STD_OUTPUT_HANDLE = -11;
    private static final int FILE_TYPE_PIPE = 3;

    private BrokenPipe() {}

    /**
     * Returns whether a write to standard output failed because nothing reads it any more. The message is in the
     * system's language, so it is compared with the message of a pipe that this method breaks itself.
     */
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

    /**
     * Asks Windows whether standard output is a pipe. Java's own pipes are sockets there, so their error message
     * differs.
     */
    private static boolean isWindowsPipe() {
        ForeignLibrary kernel = new ForeignLibrary("kernel32");
        MemorySegment output =
                kernel.returningAddress("GetStdHandle", ValueLayout.JAVA_INT).address(STD_OUTPUT_HANDLE);
        return kernel.returningNumber("GetFileType", ValueLayout.ADDRESS).number(output) == FILE_TYPE_PIPE;
    }
}
