package io.ticketing.app.cli.servers;

import io.ticketing.app.cli.base.BaseCommand;
import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.SettingOptions;
import io.ticketing.app.cli.base.Unreachable;
import io.ticketing.app.cli.base.connection.ListedPeers;
import io.ticketing.app.cli.base.connection.OtherNodes;
import io.ticketing.app.cli.base.connection.SavedServerLookup;
import io.ticketing.app.cli.base.connection.ServerOption;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.connection.tunnel.SharedTunnel;
import io.ticketing.app.operations.connection.tunnel.Tunnel;
import io.ticketing.app.operations.settings.discovery.NodeList;
import io.ticketing.app.operations.settings.discovery.Welcomes;
import io.ticketing.app.operations.state.NodeState;
import io.ticketing.app.operations.support.doctor.PortPairing;
import io.ticketing.observer.proto.Welcome;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.AddressText;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.IdentityFingerprint;
import io.ticketing.server.config.ClusterConfig;
import io.ticketing.server.config.ClusterConfigReader;
import io.ticketing.server.config.ServerSettings;
import io.ticketing.server.raft.ClusterAdmin;
import io.ticketing.server.raft.Member;
import io.ticketing.server.raft.MemberList;
import io.ticketing.server.raft.MembershipOutcome;
import io.ticketing.server.raft.RaftStatus.Role;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code ticketing members}, which manages the membership and leadership of a cluster. */
@CommandLine.Command(
        name = "members",
        modelTransformer = MembersCommand.Options.class,
        subcommands = {MembersFoundCommand.class, MembersRecoverCommand.class},
        description = "Manage a cluster: list, add and remove nodes, and hand leadership over.",
        footer = {
            "  ticketing members list --peers 127.0.0.1:5225,127.0.0.1:5226,127.0.0.1:5227",
            "  ticketing members list --server 127.0.0.1:5225",
            "  ticketing members transfer 1",
            "  ticketing members remove 2      # then start its replacement, and:",
            "  ticketing members add 2 10.0.0.9:5425"
        })
public final class MembersCommand extends BaseCommand {
    private static final String SLOT_HELP = "The node's position in the list of peers, from 0 to 4.";

    /** Adds the server settings that this command accepts as options. */
    static final class Options extends SettingOptions {
        Options() {
            super(List.of(
                    ServerSettings.PEERS,
                    ServerSettings.RAFT,
                    ServerSettings.TLS_CERTIFICATE,
                    ServerSettings.TLS_KEY,
                    ServerSettings.RAFT_TLS_CA));
        }
    }

    @Override
    protected ExitCode run() {
        return fail(
                ExitCode.USAGE,
                "A command is missing. Use list, transfer, remove, add, found or recover. See ticketing members"
                        + " --help.");
    }

    @CommandLine.Command(
            name = "list",
            description = "List the cluster's current members with their slots, Raft addresses and roles.")
    int list(@Mixin ServerOption server) {
        return withAdmin(server, false, (_, admin) -> {
            MemberList found = admin.list();
            List<Member> members = found.members();
            members.forEach(
                    member -> textOut().line("slot " + member.slot() + "  " + member.raft() + "  " + roleOf(member)));
            found.outdatedNodes().ifPresent(this::warn);
            return members.isEmpty()
                    ? fail(ExitCode.NO_CONNECTION, admin.unreachableProblem().toString())
                    : ExitCode.OK;
        });
    }

    private static String roleOf(Member member) {
        return member.role()
                .map(role -> role.name().toLowerCase(Locale.ROOT) + (member.votes() ? "" : " without a vote"))
                .orElse("does not answer");
    }

    @CommandLine.Command(
            name = "transfer",
            description = "Hand leadership over to the node at SLOT, or to any follower if SLOT is omitted.")
    int transfer(
            @Parameters(paramLabel = "SLOT", arity = "0..1", description = SLOT_HELP) @Nullable Integer slot,
            @Mixin ServerOption server) {
        return withAdmin(server, true, (_, admin) -> {
            Optional<Integer> successor = Optional.ofNullable(slot).or(() -> anyFollower(admin));
            return successor.isEmpty()
                    ? fail(
                            ExitCode.NO_CONNECTION,
                            "No voting follower responds, so leadership cannot be handed over. Check the nodes with"
                                    + " ticketing members list.")
                    : report(admin.transferTo(successor.get()), "The node at slot " + successor.get() + " leads now.");
        });
    }

    private static Optional<Integer> anyFollower(ClusterAdmin admin) {
        return admin.list().members().stream()
                .filter(member -> member.votes() && member.role().equals(Optional.of(Role.FOLLOWER)))
                .map(Member::slot)
                .findFirst();
    }

    @CommandLine.Command(
            name = "remove",
            description = "Remove the node at SLOT from the cluster permanently. The node then stops by itself.")
    int remove(@Parameters(paramLabel = "SLOT", description = SLOT_HELP) int slot, @Mixin ServerOption server) {
        return withAdmin(
                server,
                true,
                (_, admin) -> report(
                        admin.remove(slot), "The node at slot " + slot + " does not belong to the cluster any more."));
    }

    @CommandLine.Command(
            name = "add",
            description = "Add a node to the cluster. The node must be running at SLOT with an empty data directory.")
    int add(
            @Parameters(paramLabel = "SLOT", description = SLOT_HELP) int slot,
            @Parameters(paramLabel = "HOST:PORT", description = "The Raft address of the new node.") String address,
            @Mixin ServerOption server) {
        return withAdmin(
                server,
                true,
                (cluster, admin) -> report(
                        admin.add(slot, raftAddress(address, slot, cluster)),
                        "The node at slot " + slot + " belongs to the cluster now."));
    }

    /**
     * Parses a node's Raft address. A missing host or port is taken from the peer at that slot, or from the last peer
     * if there is no such slot.
     */
    private HostPort raftAddress(String typed, int slot, ClusterConfig cluster) {
        try {
            return AddressText.toConnect(
                    typed,
                    cluster.nodes()
                            .get(Math.clamp(slot, 0, cluster.nodes().size() - 1))
                            .raft());
        } catch (IllegalArgumentException unreadable) {
            throw usageError(String.valueOf(unreadable.getMessage()));
        }
    }

    private int withAdmin(
            ServerOption server, boolean isChange, BiFunction<ClusterConfig, ClusterAdmin, ExitCode> task) {
        try {
            ClusterConfig cluster = server.isGiven()
                    ? clusterOf(server, isChange)
                    : ClusterConfigReader.read(System.getenv(), serverFlags());
            try (ClusterAdmin admin = ClusterAdmin.of(cluster)) {
                return task.apply(cluster, admin).number();
            }
        } catch (Unreachable silent) {
            return fail(ExitCode.NO_CONNECTION, String.valueOf(silent.getMessage()))
                    .number();
        } catch (IOException unusable) {
            String.valueOf(unusable.getMessage()).lines().forEach(problem -> errors().line("ticketing: " + problem));
            return ExitCode.USAGE.number();
        }
    }

    /** Asks a node for the addresses of its cluster. A saved server also supplies its fingerprint. */
    private ClusterConfig clusterOf(ServerOption server, boolean isChange) throws IOException {
        if (!serverFlags().of(ServerSettings.PEERS).isEmpty()) {
            throw usageError("Give --peers or the address of a node, not both.");
        }
        if (server.tunnelOption().isPresent() || !server.target().tunnel().equals(Tunnel.NONE)) {
            throw usageError("No tunnel leads to the raft ports. Run this command on a machine that reaches them.");
        }
        Target target = server.requireClient(server.onlyObservedTarget());
        Welcomes welcomes = OtherNodes.ask(target, SharedTunnel.DIRECT);
        Welcome welcome = welcomes.byObserver().values().stream()
                .findFirst()
                .orElseThrow(() -> new Unreachable(whyNoWelcome(welcomes)));
        if (isChange) {
            SavedServerLookup.requireReadableMarks(this::usageError);
            server.checkWritable(PortPairing.clientAddresses(welcome));
        }
        HostPort asked = welcomes.byObserver().firstEntry().getKey();
        // Behind a forwarded port, the listed addresses could lead to another cluster.
        if (welcome.hasRelay() || NodeList.of(target, Map.of(asked, welcome)).isEmpty()) {
            throw usageError(
                    "The server at " + asked + " does not list " + target.clientText()
                            + " as a node of its cluster. Give a node's address as it is in the list of peers, or use --peers.");
        }
        Map<String, String> environment = new HashMap<>(System.getenv());
        target.identity().ifPresent(saved -> environment.put(IdentityFingerprint.VARIABLE, saved.toString()));
        return ClusterConfigReader.read(environment, ListedPeers.addTo(serverFlags(), welcome));
    }

    private static String whyNoWelcome(Welcomes welcomes) {
        String why = welcomes.problem().map(Problem::toString).orElse("The observer port did not answer.");
        return welcomes.problem().filter(NodeState::saysTooOld).isPresent()
                ? why
                : why + " Give the node's observer address with --observer, or use --peers.";
    }

    private ExitCode report(MembershipOutcome outcome, String done) {
        return switch (outcome) {
            case MembershipOutcome.Failed(Problem problem) -> fail(ExitCode.UNKNOWN, problem.toString());
            case MembershipOutcome.Done _ -> {
                textOut().line(done);
                yield ExitCode.OK;
            }
        };
    }
}
