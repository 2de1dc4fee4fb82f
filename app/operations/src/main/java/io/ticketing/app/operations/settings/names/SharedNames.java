package io.ticketing.app.operations.settings.names;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.platform.BoundedMap;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.observer.JournalRules;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.observer.proto.NamesEntry;
import io.ticketing.problem.Problem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The table of names that a monitor has put into the journal for all readers. Instances are immutable.
 *
 * @param table is empty if the monitor has none, or if there is a problem
 * @param problem why the monitor's table is missing
 */
public record SharedNames(NamesEntry entry, NameTable table, Optional<Problem> problem) {
    /** The id of the journal's entry. */
    public static final String ID = "names";

    public static final SharedNames NONE =
            new SharedNames(NamesEntry.getDefaultInstance(), NameTable.EMPTY, Optional.empty());

    private static final int MAX_PACKED_BYTES = JournalRules.MAX_ENTRY_BYTES - 1024;

    /** The YAML parser takes no more. */
    private static final int MAX_YAML_BYTES = 3 << 20;

    /** A large table takes seconds to parse, and each window and each check of the start page needs it again. */
    private static final Map<ByteString, Optional<NameTable>> UNPACKED =
            Collections.synchronizedMap(new BoundedMap<>(16, true));

    /** Returns the entry with which this judge shares its table. */
    public static NamesEntry pack(NameTable table, Judge judge) {
        if (table.rows().isEmpty()) {
            return NONE.entry;
        }
        byte[] yaml = table.toYaml().getBytes(StandardCharsets.UTF_8);
        ByteString.Output packed = ByteString.newOutput();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(yaml);
        } catch (IOException inMemory) {
            throw new UncheckedIOException(inMemory);
        }
        NamesEntry.Builder entry =
                NamesEntry.newBuilder().setJudge(judge.getId()).setBuiltIn(judge.getBuiltIn());
        return yaml.length > MAX_YAML_BYTES || packed.size() > MAX_PACKED_BYTES
                ? entry.setTooLarge(true).build()
                : entry.setYamlGzip(packed.toByteString()).build();
    }

    /** Returns the journal's entry, which is empty if no monitor shares a table. This costs nothing. */
    public static NamesEntry entryIn(Journal journal) {
        return storedIn(journal).getNames();
    }

    /** Returns the journal's entry if it is the table of an operator's monitor, and else an empty one. */
    public static NamesEntry ofOperatorIn(Journal journal) {
        NamesEntry entry = entryIn(journal);
        return entry.getBuiltIn() || entry.getYamlGzip().isEmpty() ? NONE.entry : entry;
    }

    private static JournalEntry storedIn(Journal journal) {
        return journal.of(JournalEntry.KindCase.NAMES).getOrDefault(ID, JournalEntry.getDefaultInstance());
    }

    /** Returns the monitor that has written the journal's entry. If it no longer judges, only its host is known. */
    public static Judge authorIn(Journal journal) {
        JournalEntry stored = storedIn(journal);
        return journal.judge()
                .filter(judge -> judge.getId().equals(stored.getNames().getJudge()))
                .orElseGet(() ->
                        Judge.newBuilder().setHost(stored.getSender().getHost()).build());
    }

    /** Returns why readers lack the table of the judge with this id, if they do. */
    public static Optional<Problem> whyUnshared(Journal journal, String judge) {
        NamesEntry entry = entryIn(journal);
        return entry.getTooLarge() && entry.getJudge().equals(judge) ? of(entry).problem() : Optional.empty();
    }

    /** Reads an entry, whatever it holds. The first call for a table is slow. */
    public static SharedNames of(NamesEntry entry) {
        if (entry.getYamlGzip().isEmpty()) {
            return new SharedNames(
                    entry,
                    NameTable.EMPTY,
                    entry.getTooLarge() ? Optional.of(AppProblem.of("names.shared.large")) : Optional.empty());
        }
        return UNPACKED.computeIfAbsent(entry.getYamlGzip(), SharedNames::unpack)
                .map(table -> new SharedNames(entry, table, Optional.empty()))
                .orElseGet(() ->
                        new SharedNames(entry, NameTable.EMPTY, Optional.of(AppProblem.of("names.shared.broken"))));
    }

    private static Optional<NameTable> unpack(ByteString packed) {
        try (InputStream gzip = new GZIPInputStream(packed.newInput())) {
            byte[] yaml = gzip.readNBytes(MAX_YAML_BYTES + 1);
            return yaml.length > MAX_YAML_BYTES
                    ? Optional.empty()
                    : Optional.of(NameTable.ofYaml(new String(yaml, StandardCharsets.UTF_8)))
                            .filter(table -> !table.rows().isEmpty())
                            .map(NameTable::asShared);
        } catch (IOException _) {
            return Optional.empty();
        }
    }
}
