package io.ticketing.app.system.verdicts;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.OptionalLong;

/** The sales of the box office, in the files that {@code run.sh} creates. A write without a token always succeeds. */
final class SeatStore {
    private static final Path SALES = Path.of("sales");

    /** Raises the fence first, so that no earlier holder can sell the seat after this read. */
    int nextSeat(OptionalLong token) throws IOException {
        write(token, "");
        return Files.readAllLines(SALES).size() + 1;
    }

    void addSale(OptionalLong token, int seat) throws IOException {
        write(token, seat + "\n");
    }

    /** Compares the token and writes in one atomic step, like a database. */
    private synchronized void write(OptionalLong token, String text) throws IOException {
        try (RandomAccessFile fence = new RandomAccessFile("fence", "rw");
                FileLock _ = fence.getChannel().lock()) {
            if (token.isPresent()) {
                String digits = Long.toUnsignedString(token.getAsLong());
                if (Long.compareUnsigned(token.getAsLong(), Long.parseUnsignedLong(fence.readLine())) < 0) {
                    System.out.println("Token " + digits + " is out of date.");
                    return;
                }
                fence.seek(0);
                fence.writeBytes(digits + "\n");
            }
            Files.writeString(SALES, text, StandardOpenOption.APPEND);
        }
    }
}
