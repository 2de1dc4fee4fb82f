package io.ticketing.server.journal;

import static io.ticketing.server.journal.JournalFixture.START_MILLIS;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.testing.FuzzTarget;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that no bytes in the journal's file cost the entries around them, and that the store takes whatever is read.
 * The input is in the file twice: as it is, and as the content of a block with the right checksum.
 */
class JournalFormatFuzzTest extends FuzzTarget {
    private static final JournalEntry FIRST = Entries.incident("first", START_MILLIS);
    private static final JournalEntry LAST = Entries.watch("last", START_MILLIS);

    @Override
    protected List<byte[]> examples() throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        JournalFormat.write(FIRST.toByteString(), block);
        Stream<byte[]> entries = Stream.of(
                        FIRST, Entries.minute("m", START_MILLIS), Entries.release("key", 1, START_MILLIS, "why"))
                .map(JournalEntry::toByteArray);
        return Stream.concat(entries, Stream.of(block.toByteArray())).toList();
    }

    @Override
    protected boolean read(byte[] input, Path folder) throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        JournalFormat.write(FIRST.toByteString(), file);
        file.write('\n');
        file.write(input);
        JournalFormat.write(ByteString.copyFrom(input), file);
        JournalFormat.write(LAST.toByteString(), file);

        List<JournalEntry> read = new ArrayList<>();
        JournalFormat.read(new ByteArrayInputStream(file.toByteArray()), read::add);

        assertThat(read).startsWith(FIRST).endsWith(LAST);
        JournalStore store = new JournalStore(Shelf.ALL_BYTES);
        read.forEach(entry -> store.put(entry, START_MILLIS));
        store.after(0).forEach(stored -> assertThat(read).contains(stored.decode()));
        return read.size() > 2;
    }
}
