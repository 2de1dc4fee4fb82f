package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import io.ticketing.protocol.HostPort;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers every address that the Raft log has ever had for each slot, even after the log is compacted. An address
 * that the log no longer has belongs to a machine that was replaced. If that machine comes back while the settings
 * still name it, it must not be mistaken for its replacement. This class is thread-safe.
 */
final class MemberAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAddresses.class);

    private final Path file;
    private final Set<String> lines = ConcurrentHashMap.newKeySet();
    private int written;

    MemberAddresses(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            // A damaged line must not prevent the start, because the log supplies the current addresses again.
            new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().forEach(lines::add);
        }
        this.written = lines.size();
    }

    /**
     * Records the members of a configuration entry. A failed write is retried with the next configuration entry, which
     * each new leader appends.
     */
    synchronized void add(List<RaftPeerProto> members) {
        members.forEach(member -> lines.add(member.getId().toStringUtf8() + " " + member.getAddress()));
        try {
            if (lines.size() > written) {
                WholeFile.write(file, contents());
                written = lines.size();
            }
        } catch (IOException failed) {
            LOG.warn("Cannot write {}: {}", file, failed.getMessage());
        }
    }

    /** See {@link NodeFiles#writeIfMissing}. */
    synchronized List<Path> writeIfMissing() throws IOException {
        return written == 0 ? List.of() : NodeFiles.writeIfMissing(file, contents());
    }

    private WholeFile.Contents contents() {
        return WholeFile.Contents.of(String.join("\n", new TreeSet<>(lines)) + "\n");
    }

    boolean has(RaftPeerId id, HostPort address) {
        return lines.contains(id + " " + address);
    }
}
