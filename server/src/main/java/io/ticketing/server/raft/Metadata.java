package io.ticketing.server.raft;

import io.ticketing.file.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/** What Ratis keeps beside the log: the term and the vote in it, and who belongs to the cluster. */
final class Metadata {
    private static final Pattern TERM = Pattern.compile("^term=\\d+$", Pattern.MULTILINE);
    private static final Pattern VOTE = Pattern.compile("^votedFor=", Pattern.MULTILINE);

    private final Path votes;
    private final Path members;

    /** @param current where the files of the log are */
    Metadata(Path current) {
        this.votes = current.resolve("raft-meta");
        this.members = current.resolve("raft-meta.conf");
    }

    /** Whether this node was there before. */
    boolean isThere() {
        return Files.exists(votes);
    }

    /** @throws DamagedData if this node cannot know whom it voted for, or who its peers are */
    void check() throws IOException {
        if (!isThere()) {
            throw new DamagedData(votes, "is missing, which tells whom this node voted for");
        }
        if (!tellsVote()) {
            throw new DamagedData(votes, "is damaged: it does not tell whom this node voted for");
        }
        if (hasLostMembers()) {
            throw new DamagedData(members, "is damaged: it does not tell the nodes of the cluster");
        }
    }

    private boolean tellsVote() throws IOException {
        String text = Files.readString(votes, StandardCharsets.ISO_8859_1);
        return TERM.matcher(text).find() && VOTE.matcher(text).find();
    }

    /** Whether the file of the vote is there and tells none, as after a write to a full disk. */
    boolean hasLostVote() throws IOException {
        return isThere() && !tellsVote();
    }

    /** The same of the file of the members. */
    boolean hasLostMembers() throws IOException {
        return Files.exists(members) && !tellsMembers(Files.readAllBytes(members));
    }

    /** From now on the node is in this term, and has no vote left in it. */
    void writeTerm(long term) throws IOException {
        WholeFile.write(votes, "term=" + term + "\nvotedFor=nobody\n");
    }

    /** Sees to it that the file of the members has this entry of the log. */
    void writeMembers(LogEntryProto configuration) throws IOException {
        WholeFile.write(members, configuration::writeTo);
    }

    /** For when the log tells them; Ratis writes the file again as it applies that. */
    void deleteMembers() throws IOException {
        Files.delete(members);
    }

    private static boolean tellsMembers(byte[] bytes) {
        try {
            return LogEntryProto.parseFrom(bytes).hasConfigurationEntry();
        } catch (InvalidProtocolBufferException unreadable) {
            return false;
        }
    }
}
