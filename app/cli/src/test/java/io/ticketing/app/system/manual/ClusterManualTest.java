package io.ticketing.app.system.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.cli.testing.HeldLocks;
import io.ticketing.app.cli.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows {@code docs/clusters.md} to the letter, with real processes and while locks are held. */
@Tag("examples")
final class ClusterManualTest {
    static final String PRACTICE = "A cluster to practise on";
    private static final String ONE_SERVER = "From one server to a cluster";
    private static final String UPGRADING = "Upgrading and going back";

    @TempDir
    private static Path releases;

    @TempDir
    private Path directory;

    @AutoClose
    private ManualShell shell;

    @AutoClose
    private HeldLocks locks;

    @BeforeEach
    void openTheShell() throws IOException, InterruptedException {
        shell = new ManualShell(directory);
        shell.run(ManualShell.blocksUnder(PRACTICE).getFirst());
        // Skip the manual's wait for all leases to expire, because the test checks that the locks survive.
        shell.run("longest_lease=0");
        locks = new HeldLocks(shell.peers());
    }

    @Test
    @Tag("long")
    void aClusterFoundedOnOneNodeServesAtOnceAndANodeThatLostItsDataOnlyNeedsToBeStarted() throws IOException {
        List<String> lines = linesOf("Founding without all nodes", 0);
        shell.run(lines.getFirst());
        for (String line : lines.subList(1, lines.size())) {
            shell.run(line);
            locks.take();
        }
        locks.keepTaking();
        follow("A node that lost its data", 0);
        assertThreeMembersWithAllLocks();
    }

    @Test
    @Tag("long")
    void aServerUnderLoadBecomesAClusterWithEveryGrant() throws IOException {
        follow(ONE_SERVER, 0);
        locks.take();
        locks.keepTaking();
        follow(ONE_SERVER, 1);
        assertThat(directory.resolve("found.out")).content().contains("the server's final state");
        assertThreeMembersWithAllLocks();
    }

    @Test
    @Tag("long")
    void aDeadLeaderIsReplacedAtANewAddressAlsoWhereNoFingerprintWasSet() throws IOException {
        shell.run("unset TICKETING_IDENTITY_FINGERPRINT; before=$cluster_peers");
        startWithALock();
        locks.keepTaking();
        shell.run("ticketing members transfer 2");
        kill(5227);
        follow("Which cluster", 0);
        follow("Replacing a dead machine", 0);
        assertThreeMembersWithAllLocks();

        // The leader is now this node's replacement, which the old node has never heard of.
        shell.run("cluster_peers=$before start 5227 || true");
        assertFailsWith(5227, "This node was replaced");
    }

    @Test
    @Tag("long")
    void aClusterGrowsToFiveAndShrinksToThreeEvenIfItsLeaderIsRemoved() throws IOException {
        startWithALock();
        locks.keepTaking();
        follow("Growing from 3 to 5", 0);
        assertMembersAndLetTheLastLead(5);
        follow("Shrinking from 5 to 3", 0);
        assertFailsWith(5228, "removed from its cluster");
        assertFailsWith(5229, "removed from its cluster");
        assertThreeMembersWithAllLocks();
    }

    @Test
    void aLostMajorityIsRecoveredFromTheMostUpToDateNode() throws IOException {
        startWithALock();
        shell.run("stop 5226");
        locks.take();
        kill(5227);
        String asking = ManualShell.blocksUnder("A lost majority").getFirst();
        long[] most = termAndEntry(shell.run(asking));
        long[] less = termAndEntry(shell.run(asking.lines().toList().getLast().replace("5225", "5226")));
        assertThat(Arrays.compare(most, less)).isPositive();
        follow("A lost majority", 1);
        assertThreeMembersWithAllLocks();
    }

    @Test
    void aRestoredBackupHasItsLocksAndRepeatsNoLaterToken() throws IOException {
        startWithALock();
        shell.run("ticketing members transfer 0");
        follow("Backup and restore", 0);
        long unknownToBackup;
        try (HeldLocks later = new HeldLocks(shell.peers())) {
            unknownToBackup = later.take();
        }
        kill(5225, 5226, 5227);
        follow("Backup and restore", 1);
        assertThat(locks.take()).isGreaterThan(unknownToBackup);
        assertThreeMembersWithAllLocks();

        List<String> files = shell.run("stop 5225; ls data-5225; ls data-5225/raft/*")
                .lines()
                .map(name -> "`" + name.replaceFirst("\\d+$", "…") + "`")
                .toList();
        assertThat(Files.readString(ManualShell.PAGE)).contains(files);
    }

    @Test
    void theLatestReleaseIsUpgradedAndRolledBackWithItsHoldersAddresses() throws Exception {
        shell.install("old", Release.LATEST.program(releases));
        shell.run("PATH=$PWD/old:$PATH");
        startWithALock();
        // The old nodes store addresses only from then on.
        shell.run("until grep -q 'has format 2' 5225.log; do sleep 0.2; done");
        shell.run("ticketing acquire --server $cluster_peers older --wait 30 --lease 600");
        locks.keepTaking();
        String older = "ticketing keys --server $cluster_peers --prefix older --json";
        assertCommandsWork("new");

        restartWhileNodesOfEitherVersionLead(0);
        assertCommandsWork("old");
        assertThat(shell.run(older)).contains("\"connection\":\"9223372036854775807\",\"address\":\"127.0.0.1:");

        restartWhileNodesOfEitherVersionLead(1);
        assertThat(shell.run("ps -ww -o args= -p $(cat 5225.pid)")).contains(releases.toString());
        assertThat(shell.run(older)).contains("\"address\":\"127.0.0.1:");
        assertThreeMembersWithAllLocks();
    }

    /** Runs the commands of this version that use a journal if both sides know of one. Each must succeed. */
    private void assertCommandsWork(String version) throws IOException {
        String command = version + "/ticketing %s --server $cluster_peers";
        shell.run("token=$(" + command.formatted("acquire stuck --wait 30 --lease 600") + ")");
        shell.run(command.formatted("force-release stuck --yes --reason hung --token $token"));
        // Code 12 means a finding, such as the restarts.
        shell.run(command.formatted("diagnose") + " || [ $? = 12 ]");
    }

    private void restartWhileNodesOfEitherVersionLead(int block) throws IOException {
        for (String line : linesOf(UPGRADING, block)) {
            shell.run(line);
            if (line.matches("restart 522[56]")) {
                letLead(0);
                letLead(2);
            }
        }
    }

    private void startWithALock() throws IOException {
        follow(PRACTICE, 1);
        locks.take();
    }

    private void follow(String heading, int block) throws IOException {
        for (String line : linesOf(heading, block)) {
            shell.run(line);
            locks.use(shell.peers());
        }
    }

    private static List<String> linesOf(String heading, int block) throws IOException {
        return ManualShell.blocksUnder(heading).get(block).lines().toList();
    }

    private void kill(int... nodes) throws IOException {
        for (int node : nodes) {
            shell.run("pid=$(cat " + node + ".pid); kill -9 $pid; wait $pid || true");
        }
    }

    private void assertFailsWith(int node, String words) throws IOException {
        assertThat(shell.run("wait $(cat " + node + ".pid) || cat " + node + ".out"))
                .contains(words);
    }

    private static long[] termAndEntry(String printed) {
        MatchResult kept = Pattern.compile("term (\\d+), entry (\\d+)")
                .matcher(printed)
                .results()
                .findFirst()
                .orElseThrow();
        return new long[] {Long.parseLong(kept.group(1)), Long.parseLong(kept.group(2))};
    }

    private void letLead(int slot) throws IOException {
        shell.run("new/ticketing members transfer " + slot);
        locks.take();
    }

    private void assertMembersAndLetTheLastLead(int members) throws IOException {
        letLead(members - 1);
        assertThat(shell.run("ticketing members list").lines())
                .hasSize(members)
                .allMatch(line -> line.matches("slot .*(leader|follower)"));
    }

    /**
     * Makes the newest node the leader before checking the locks, because that node must have received the locks from
     * the other nodes.
     */
    private void assertThreeMembersWithAllLocks() throws IOException {
        assertMembersAndLetTheLastLead(3);
        locks.assertAllStillHeld();
    }
}
