package io.ticketing.app.operations.action;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.analysis.findings.generator.VirtualTime;
import io.ticketing.app.operations.state.Attempt;
import io.ticketing.app.operations.state.ConsoleState;
import io.ticketing.app.operations.state.LockEnd;
import io.ticketing.app.operations.state.NodeReply;
import io.ticketing.app.operations.state.RequestEntry;
import io.ticketing.app.operations.state.RequestStatus;
import io.ticketing.client.AcquireRequest;
import io.ticketing.client.ReleaseRequest;
import io.ticketing.client.TicketingClient;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeySet;
import io.ticketing.server.lock.InitialHolder;
import io.ticketing.testing.Seeds;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Sends random requests from a console to the real lock table, among rival clients and faults. After each step of the
 * console's state, what it says of its locks must not contradict the table. It may learn of an end late, so it must
 * agree with the table entirely only after a calm period.
 */
class OwnLocksPropertyTest {
    private static final List<Key> KEYS = Stream.of("a", "b", "c").map(Key::of).toList();
    private static final int STEPS = 60;

    @Test
    void whatTheConsoleSaysOfItsLocksNeverContradictsTheTable() {
        Seeds.each(40, random -> new Run(random).play());
    }

    private static final class Run {
        private final Random random;
        private final VirtualTime time = new VirtualTime();
        private final SimulatedService service;
        private final SimulatedNetwork network;
        private final SimulatedConsole console;
        private final TicketingClient rival;
        private final double maxDelaySeconds;
        private final List<Granted> grants = new ArrayList<>();
        private final List<String> story = new ArrayList<>();
        private final Set<Long> shownAsHeld = new HashSet<>();
        private List<RequestEntry> checked = List.of();
        private long checkedNanos;
        private long crashedNanos;
        private long lastRivalOwner;

        private record Granted(long owner, long fencingToken, long atNanos) {}

        Run(Random random) {
            this.random = random;
            SimulatedService.Kind kind = Seeds.oneOf(random, List.of(SimulatedService.Kind.values()));
            service = new SimulatedService(kind, "server", time, grant -> {
                grants.add(new Granted(grant.owner(), grant.fencingToken(), time.nowNanos()));
                note("%s is granted with %d".formatted(grant.keys(), grant.fencingToken()));
            });
            // Equal tokens of two processes cannot be told apart if a message may outlast a restart.
            maxDelaySeconds = kind == SimulatedService.Kind.CONSECUTIVE_TOKENS ? 0.2 : random.nextDouble(0.01, 1.5);
            network = new SimulatedNetwork(service, time, random, maxDelaySeconds);
            console = new SimulatedConsole(network, AuditTrails.inMemory());
            rival = new SimulatedClient(network, _ -> {});
            var _ = console.store.listen((state, _) -> checkStep(state));
        }

        void play() {
            for (int step = 0; step < STEPS; step++) {
                network.pass(random.nextDouble(Seeds.oneOf(random, List.of(0.01, 0.5, 3.0))));
                act();
            }
            note("calm");
            network.maxDelaySeconds = 0.01;
            network.pass(50);
            checkAgreement();
        }

        private void act() {
            Key key = Seeds.oneOf(random, KEYS);
            int waitSeconds = Seeds.oneOf(random, List.of(0, 5, 20));
            int leaseSeconds = Seeds.oneOf(random, List.of(4, 15, 600, 600));
            switch (random.nextInt(16)) {
                case 0, 1, 2, 3 -> {
                    note("acquire " + key);
                    console.acquire(key, waitSeconds, leaseSeconds);
                }
                case 4 ->
                    any(
                            "cancel",
                            RequestEntry::isWaiting,
                            wait -> console.runner.run(new Intent.CancelAcquire(wait.id())));
                case 5, 6 -> any("release", RequestEntry::isHeld, console::release);
                case 7, 8 -> any("keep", RequestEntry::isHeld, lock -> console.keep(lock, leaseSeconds));
                case 9, 10 -> {
                    var _ = rival.acquire(
                            new AcquireRequest(KeySet.of(key), waitSeconds, leaseSeconds, ++lastRivalOwner));
                }
                case 11 -> releaseAnybodysLock(key);
                case 12 -> breakConnection();
                case 13 -> keepPortAway();
                default -> service.leader().filter(_ -> random.nextBoolean()).ifPresent(_ -> endTenure());
            }
        }

        private void any(String what, Predicate<RequestEntry> isFit, Consumer<RequestEntry> action) {
            List<RequestEntry> fit = console.requests().stream().filter(isFit).toList();
            if (!fit.isEmpty()) {
                RequestEntry entry = Seeds.oneOf(random, fit);
                note(what + " #" + entry.id());
                action.accept(entry);
            }
        }

        private void releaseAnybodysLock(Key key) {
            for (InitialHolder holder : service.holders()) {
                if (holder.keys().first().equals(key)) {
                    note("a rival releases " + holder.fencingToken());
                    var _ = rival.release(new ReleaseRequest(holder.keys(), holder.fencingToken()));
                }
            }
        }

        private void breakConnection() {
            note("connections break");
            List.copyOf(network.breakable).stream()
                    .filter(_ -> random.nextBoolean())
                    .forEach(Runnable::run);
        }

        private void keepPortAway() {
            long untilNanos = time.nowNanos() + random.nextLong(25 * VirtualTime.SECOND);
            if (random.nextInt(3) == 0) {
                network.clientsAwayUntilNanos = untilNanos;
            } else {
                network.observersAwayUntilNanos = untilNanos;
            }
        }

        private void endTenure() {
            double downSeconds = random.nextDouble(0.6, 4);
            double electionSeconds = random.nextDouble(0.05, 3);
            if (random.nextBoolean()) {
                keepPortAway();
            }
            if (service.kind == SimulatedService.Kind.CLUSTER && random.nextBoolean()) {
                note("the leader is cut off");
                service.depose(random.nextDouble(8), electionSeconds, random.nextInt(3));
            } else {
                note("crash");
                crashedNanos = time.nowNanos();
                service.crash(downSeconds, electionSeconds, random.nextInt(3));
            }
        }

        private void checkStep(ConsoleState state) {
            if (state.requests().equals(checked) && time.nowNanos() - checkedNanos < VirtualTime.SECOND) {
                return;
            }
            checked = state.requests();
            checkedNanos = time.nowNanos();
            assertThat(state.nodes().otherServer()).isEmpty();
            List<InitialHolder> holders = service.holders();
            for (RequestEntry entry : state.requests()) {
                if (entry.isAcquire()) {
                    checkAcquire(entry, holders);
                } else {
                    checkRelease(entry, holders);
                }
            }
        }

        private void checkAcquire(RequestEntry entry, List<InitialHolder> holders) {
            long nowNanos = time.nowNanos();
            Optional<InitialHolder> holder = holders.stream()
                    .filter(each -> each.owner() == entry.owner() && isValid(each))
                    .findFirst();
            checkReceipt(entry, holder);
            if (!(entry.status() instanceof RequestStatus.Granted granted)) {
                boolean isDenied = entry.status() instanceof RequestStatus.TimedOut
                        || entry.status() instanceof RequestStatus.Refused;
                require(!isDenied || holder.isEmpty(), "is called failed, but holds the key", entry);
                return;
            }
            long token = granted.fencingToken();
            Optional<Granted> grant = grants.reversed().stream()
                    .filter(each -> each.owner() == entry.owner() && each.fencingToken() == token)
                    .findFirst();
            require(grant.isPresent(), "has a token that it was never granted", entry);
            Optional<LockEnd> loss = entry.lossAt(nowNanos);
            boolean isEnded =
                    loss.isPresent() || entry.lock().orElseThrow().end().isPresent();
            require(
                    !isEnded
                            || holder.filter(each -> each.fencingToken() == token)
                                    .isEmpty(),
                    "is called lost or released, but holds the key",
                    entry);
            require(
                    loss.filter(end -> end.cause() == LockEnd.Cause.RESTART).isEmpty()
                            || (!service.keepsLocks() && grant.get().atNanos() <= crashedNanos),
                    "is called lost by a restart that did not end it",
                    entry);
            double overdueSeconds = (nowNanos - grant.get().atNanos()) / 1e9 - entry.leaseSeconds();
            require(
                    !entry.isHeldAt(nowNanos) || overdueSeconds < 2 * maxDelaySeconds + 0.01,
                    "outlives its lease",
                    entry);
        }

        private void checkReceipt(RequestEntry entry, Optional<InitialHolder> holder) {
            if (entry.isHeldAt(time.nowNanos())) {
                shownAsHeld.add(entry.id());
            }
            boolean wasHad = shownAsHeld.contains(entry.id())
                    || entry.lastAttempt()
                            .flatMap(Attempt::reply)
                            .filter(reply -> reply.kind() == NodeReply.Kind.GRANTED)
                            .isPresent();
            require(wasHad || entry.grantedLock().isEmpty(), "has a lock that the operator never had", entry);
            if (entry.status() instanceof RequestStatus.Unreceived grant) {
                require(!wasHad, "is said not to have arrived, but did", entry);
                require(
                        holder.filter(each -> each.fencingToken() == grant.fencingToken())
                                .isEmpty(),
                        "is kept from the operator, but holds the key",
                        entry);
            }
        }

        private void checkRelease(RequestEntry entry, List<InitialHolder> holders) {
            boolean isCalledGone = entry.status() instanceof RequestStatus.Released
                    || entry.status() instanceof RequestStatus.NotCurrent
                    || entry.status() instanceof RequestStatus.NoLongerHeld;
            boolean isHeld = holders.stream()
                    .anyMatch(holder -> holder.fencingToken() == entry.fencingToken()
                            && console.requests().stream()
                                    .anyMatch(lock -> lock.id() < entry.id()
                                            && lock.owner() == holder.owner()
                                            && lock.isGrantOf(holder.fencingToken())
                                            && lock.key().equals(entry.key())
                                            && holder.grantedNanos() < entry.startedNanos()));
            require(!isCalledGone || !isHeld, "says that its token is gone, but it holds the key", entry);
        }

        private void checkAgreement() {
            List<InitialHolder> holders = service.holders();
            for (RequestEntry entry : console.requests()) {
                require(!entry.isRunning(), "never ends", entry);
                boolean isHeld = holders.stream()
                        .anyMatch(holder -> entry.isAcquire() && holder.owner() == entry.owner() && isValid(holder));
                require(
                        entry.isHeldAt(time.nowNanos()) == isHeld,
                        isHeld ? "holds the key without knowing it" : "is called held, but is not",
                        entry);
            }
        }

        /** Observers get a lease's end in whole milliseconds. */
        private boolean isValid(InitialHolder holder) {
            return holder.grantedNanos() + holder.leaseNanos() > time.nowNanos() + 2_000_000;
        }

        private void note(String what) {
            story.add("%.3f %s".formatted(VirtualTime.secondsAt(time.nowNanos()), what));
        }

        private void require(boolean isTrue, String otherwise, RequestEntry entry) {
            if (!isTrue) {
                note("#" + entry.id() + " " + otherwise);
                throw new AssertionError(service.kind + ": " + entry + "\n" + String.join("\n", story));
            }
        }
    }
}
