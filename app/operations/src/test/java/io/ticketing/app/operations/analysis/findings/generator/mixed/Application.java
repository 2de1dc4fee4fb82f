package io.ticketing.app.operations.analysis.findings.generator.mixed;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.generator.Dice;
import io.ticketing.app.operations.analysis.findings.generator.Fleet;
import io.ticketing.app.operations.analysis.findings.generator.Program;
import io.ticketing.app.operations.analysis.findings.generator.World;
import io.ticketing.app.operations.settings.names.KeyUse;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Several processes that run the same code and use their keys in one way. */
abstract class Application {
    private static final int MAX_LEASE_04 = 250;

    final KeyUse use;
    final World world;
    final Dice dice;
    final ClientLog log = new ClientLog();
    final List<Instance> instances = new ArrayList<>();

    /** A right cause names one of these keys. It is empty unless a disturbance strikes only some of the keys. */
    final Set<Key> keysAtFault = new HashSet<>();

    private final WireVersion wire;
    private final Fleet fleet;

    Application(KeyUse use, World world, Dice dice) {
        this(use, world, dice, Platform.any(use, dice));
    }

    Application(KeyUse use, World world, Dice dice, Platform platform) {
        this.use = use;
        this.world = world;
        this.dice = dice;
        wire = platform.wire();
        fleet = platform.fleet();
        for (Program program : fleet.start(world, dice, dice.count(3, 6), wire)) {
            instances.add(new Instance(instances.size(), program, world, log));
        }
    }

    /** Starts the threads of a new process. */
    abstract void run(Instance instance);

    /** Returns the random choices that shaped this application. */
    abstract String describe();

    /** Returns how long a delay may be before this application's owner would mind it. */
    double patienceSeconds() {
        return 0;
    }

    void shutDown(Instance instance) {
        instance.drain();
    }

    final boolean isNamedIn(Finding finding) {
        return log.keys().stream().anyMatch(finding::concerns);
    }

    final void start() {
        world.note("%s %s, %d processes as %s, wire %s", use.id(), describe(), instances.size(), fleet, wire.label());
        instances.forEach(this::run);
    }

    /** Replaces the processes cleanly, one after another. */
    final void deployAfter(double seconds) {
        double stepSeconds = dice.between(2, 12);
        boolean moves = fleet == Fleet.OWN_HOSTS && dice.chance(0.7);
        world.note("deployed from %.0f s to %.0f s", seconds, seconds + (instances.size() - 1) * stepSeconds);
        IntStream.range(0, instances.size())
                .forEach(slot -> world.after(seconds + slot * stepSeconds, () -> {
                    shutDown(instances.get(slot));
                    replace(instances.get(slot), moves);
                }));
    }

    /** Kills a process. A supervisor may start it again on the same host. */
    final void crash(Instance instance, boolean restarts) {
        instance.exit();
        if (restarts) {
            world.after(dice.between(1, 8), () -> replace(instance, false));
        }
    }

    private void replace(Instance old, boolean moves) {
        if (instances.contains(old)) {
            Program.Identity was = old.program.identity();
            long ownerBase = Fleet.FORKED.contains(fleet) ? was.ownerBase() : dice.bits();
            Program program = world.program(
                    new Program.Identity(moves ? world.newHost() : was.host(), wire, was.library(), ownerBase));
            Instance fresh = new Instance(old.slot, program, world, log);
            instances.set(old.slot, fresh);
            run(fresh);
        }
    }

    /** Picks one of these leases, shortened to what the protocol version allows. */
    final int lease(int... seconds) {
        int chosen = dice.oneOf(seconds);
        return wire == WireVersion.V0_3 ? chosen : Math.min(chosen, MAX_LEASE_04);
    }
}
