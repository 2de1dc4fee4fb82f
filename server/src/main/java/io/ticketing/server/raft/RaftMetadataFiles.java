package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.jspecify.annotations.Nullable;

/**
 * The two metadata files that Ratis keeps next to the log: the current term with the vote, and the cluster's
 * configuration.
 */
final class RaftMetadataFiles {
    private static final Pattern TERM = Pattern.compile("^term=\\d+$", Pattern.MULTILINE);
    private static final Pattern VOTE = Pattern.compile("^votedFor=", Pattern.MULTILINE);

    private final Path votes;
    private final Path members;

    /**
     * Locates the files.
     *
     * @param current the directory that contains the log segments
     */
    RaftMetadataFiles(Path current) {
        this.votes = current.resolve("raft-meta");
        this.members = current.resolve("raft-meta.conf");
    }

    /** Returns whether the term file exists, which means that the node has been started before. */
    boolean exists() {
        return Files.exists(votes);
    }

    /**
     * Validates both files.
     *
     * @throws CorruptDataException if the node cannot determine its vote or the cluster's members
     */
    void check() throws IOException {
        if (!exists()) {
            throw new CorruptDataException(votes, "is missing, so this node's term and vote are unknown");
        }
        if (!containsVote()) {
            throw new CorruptDataException(votes, "is damaged: it does not contain this node's term and vote");
        }
        if (hasLostMembers()) {
            throw new CorruptDataException(members, "is damaged: it does not contain the members of the cluster");
        }
    }

    private boolean containsVote() throws IOException {
        String text = Files.readString(votes, StandardCharsets.ISO_8859_1);
        return TERM.matcher(text).find() && VOTE.matcher(text).find();
    }

    /** Returns whether the term file exists but lacks the term or the vote, as happens after a write to a full disk. */
    boolean hasLostVote() throws IOException {
        return exists() && !containsVote();
    }

    /** Returns whether the configuration file exists but contains no configuration. */
    boolean hasLostMembers() throws IOException {
        return Files.exists(members) && !containsMembers(Files.readAllBytes(members));
    }

    /** Sets the current term, and marks the node's vote in that term as already used. */
    void writeTerm(long term) throws IOException {
        WholeFile.write(votes, usedVote(term));
    }

    /** Like {@link #writeTerm}, but see {@link NodeFiles#writeIfMissing}. */
    List<Path> writeTermIfMissing(long term) throws IOException {
        return NodeFiles.writeIfMissing(votes, usedVote(term));
    }

    private static WholeFile.Contents usedVote(long term) {
        return WholeFile.Contents.of("term=" + term + "\nvotedFor=nobody\n");
    }

    /** Reads the log entry in the configuration file, or returns null if there is no such file. */
    @Nullable
    LogEntryProto readMembers() throws IOException {
        return Files.exists(members) ? LogEntryProto.parseFrom(Files.readAllBytes(members)) : null;
    }

    /** Like {@link #writeMembers}, but see {@link NodeFiles#writeIfMissing}. */
    List<Path> writeMembersIfMissing(LogEntryProto configuration) throws IOException {
        return NodeFiles.writeIfMissing(members, configuration::writeTo);
    }

    /** Writes this log entry to the configuration file. */
    void writeMembers(LogEntryProto configuration) throws IOException {
        WholeFile.write(members, configuration::writeTo);
    }

    /**
     * Deletes the configuration file. The log must contain a configuration entry, from which Ratis then rewrites the
     * file.
     */
    void deleteMembers() throws IOException {
        Files.delete(members);
    }

    private static boolean containsMembers(byte[] bytes) {
        try {
            return LogEntryProto.parseFrom(bytes).hasConfigurationEntry();
        } catch (InvalidProtocolBufferException unreadable) {
            return false;
        }
    }
}
