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
 * Every address that the log has had for each slot, kept beyond its snapshots. At one that the log has given up stands a machine that was
 * replaced: if it comes back, and settings still name it, it must not be taken for its successor. Thread-safe.
 */
final class MemberAddresses {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAddresses.class);

    private final Path file;
    private final Set<String> lines = ConcurrentHashMap.newKeySet();
    private int written;

    MemberAddresses(Path file) throws IOException {
        this.file = file;
        if (Files.exists(file)) {
            // A damaged line is no reason not to start: the log names the present addresses again.
            new String(Files.readAllBytes(file), StandardCharsets.UTF_8).lines().forEach(lines::add);
        }
        this.written = lines.size();
    }

    /** The log has had these members. What cannot be written now is tried again with the next leader's. */
    synchronized void add(List<RaftPeerProto> members) {
        members.forEach(member -> lines.add(member.getId().toStringUtf8() + " " + member.getAddress()));
        try {
            if (lines.size() > written) {
                WholeFile.write(file, String.join("\n", new TreeSet<>(lines)) + "\n");
                written = lines.size();
            }
        } catch (IOException failed) {
            LOG.warn("Cannot write {}: {}", file, failed.getMessage());
        }
    }

    boolean has(RaftPeerId id, HostPort address) {
        return lines.contains(id + " " + address);
    }
}
