package io.ticketing.app.drills.application;

import io.ticketing.app.drills.faults.Fault;
import io.ticketing.app.drills.faults.NodeChoice;
import io.ticketing.app.drills.faults.PlacedFault;
import io.ticketing.app.drills.faults.clients.ClientActivity;
import io.ticketing.app.drills.faults.clients.ClientActivity.Client;
import io.ticketing.app.drills.faults.clients.ClientActivity.Hold;
import io.ticketing.app.drills.faults.clients.ClientActivity.LostGrant;
import io.ticketing.app.drills.faults.clients.ClientActivity.Takeover;
import io.ticketing.app.drills.faults.clients.ClientActivity.Wait;
import io.ticketing.app.drills.faults.clients.ClientActivity.WaitOutcome;
import io.ticketing.app.drills.faults.clients.ClientExperience;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlannedFault;
import io.ticketing.app.drills.plans.PlayedFault;
import io.ticketing.app.drills.plans.SavedTest;
import io.ticketing.app.drills.run.NodeRole;
import io.ticketing.app.drills.run.RoleSpan;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.history.Verdict;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds a run of 20 seconds in which clients compete for one key with leases of 3 seconds. Times are in seconds. */
final class RunBuilder {
    static final double NEVER = -1;

    private static final double LEASE = 3;

    private final SortedMap<Integer, Lists> clients = new TreeMap<>();
    private final List<PlayedFault> faults = new ArrayList<>();
    private final List<NodeAccident> accidents = new ArrayList<>();
    private List<Key> keys = List.of(Key.of("account:1"));
    private CommandResult command = new CommandResult("bank", CommandResult.Ending.STOPPED, 143, "");
    private Optional<CommandResult> check = Optional.empty();
    private Verdict history = new Verdict.Possible(10);
    private long token;

    private record Lists(List<Wait> waits, List<Hold> holds, List<LostGrant> lost) {}

    /** Returns a run in which client 1 is still at work when client 2 gets the key, and a node was killed later. */
    static RunBuilder withOverlap() {
        return new RunBuilder()
                .takenOver(1, 1, 5, NEVER, 2)
                .hold(2, 4, 4.5)
                .kill(10, 12)
                .hold(2, 11.5, 12)
                .hold(2, 12.5, 13);
    }

    static long nanos(double seconds) {
        return Math.round(seconds * 1e9);
    }

    RunBuilder key(String key) {
        keys = List.of(Key.of(key));
        return this;
    }

    RunBuilder hold(int client, double granted, double released) {
        return hold(client, granted, released, NEVER, Optional.empty());
    }

    /** Adds a hold whose key goes to another client when the lease ends. */
    RunBuilder takenOver(int client, double granted, double released, double gone, int by) {
        Takeover takeover = new Takeover(keys.getFirst(), OptionalInt.of(by), token + 2, nanos(granted + LEASE));
        return hold(client, granted, released, gone, Optional.of(takeover));
    }

    private RunBuilder hold(int client, double granted, double released, double gone, Optional<Takeover> takeover) {
        long at = nanos(granted);
        of(client).waits.add(new Wait(keys, at - 1, OptionalLong.of(at), WaitOutcome.GRANTED));
        of(client)
                .holds
                .add(new Hold(keys, ++token, at, at, nanos(granted + LEASE), time(released), time(gone), takeover));
        return this;
    }

    RunBuilder waiting(int client, double since) {
        of(client).waits.add(new Wait(keys, nanos(since), OptionalLong.empty(), WaitOutcome.STILL_WAITING));
        return this;
    }

    RunBuilder lost(int client, double granted) {
        of(client).lost.add(new LostGrant(keys, ++token, nanos(granted), nanos(granted + LEASE)));
        return this;
    }

    RunBuilder kill(double from, double to) {
        return kill(OptionalInt.of(0), from, to, Optional.empty());
    }

    RunBuilder accident(double at) {
        accidents.add(new NodeAccident(1, nanos(at), "exited with code 137", "Out of memory", true));
        return this;
    }

    RunBuilder missedFault() {
        return kill(OptionalInt.empty(), NEVER, NEVER, Optional.of(AppProblem.of("plan.ended")));
    }

    private RunBuilder kill(OptionalInt slot, double from, double to, Optional<Problem> missed) {
        PlannedFault planned = PlannedFault.at(
                Duration.ZERO, new PlannedFault.OnNode(Fault.SIGKILL, NodeChoice.LEADER), Optional.empty());
        faults.add(new PlayedFault(
                planned,
                slot.stream()
                        .mapToObj(node -> PlacedFault.of(Fault.SIGKILL, node))
                        .findFirst(),
                OptionalInt.empty(),
                time(from),
                time(to),
                missed));
        return this;
    }

    RunBuilder check(int exitCode, String output) {
        return check(new CommandResult("bank check", CommandResult.Ending.EXITED, exitCode, output));
    }

    RunBuilder check(CommandResult result) {
        check = Optional.of(result);
        return this;
    }

    RunBuilder exit(int exitCode) {
        command = new CommandResult("bank", CommandResult.Ending.EXITED, exitCode, "");
        return this;
    }

    RunBuilder history(Verdict verdict) {
        history = verdict;
        return this;
    }

    ApplicationRun build() {
        List<Client> all = new ArrayList<>();
        clients.forEach((id, lists) -> all.add(new Client(
                id,
                "python3",
                OptionalLong.of(4_000L + id),
                true,
                lists.waits,
                lists.holds,
                lists.lost,
                ClientExperience.NONE)));
        long acquires = all.stream().mapToLong(client -> client.waits().size()).sum();
        return new ApplicationRun(
                new ApplicationRun.Setup(
                        "built-in",
                        FaultPlan.of(3, WireVersion.V0_3, List.of(), SavedTest.NONE),
                        7,
                        "1.2.3",
                        List.of("ticketing", "drill", "--check", "bank check"),
                        List.of("bank")),
                Instant.EPOCH,
                0,
                nanos(20),
                faults,
                List.of(),
                List.of(),
                List.of(new RoleSpan(0, NodeRole.LEADER, 0, nanos(10))),
                accidents,
                new ClientActivity(all, List.of(), acquires, token, 0, Long.MIN_VALUE),
                history,
                command,
                check);
    }

    private Lists of(int client) {
        return clients.computeIfAbsent(client, _ -> new Lists(new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
    }

    private static OptionalLong time(double seconds) {
        return seconds == NEVER ? OptionalLong.empty() : OptionalLong.of(nanos(seconds));
    }
}
