package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.protocol.WireVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** How the workers of one application are spread over processes and machines. */
public enum Fleet {
    OWN_HOSTS,
    ONE_HOST,
    /** A pre-forking pool: the workers inherit their parent's counter, and so send the same owner ids. */
    FORKED_ON_ONE_HOST,
    /** Workers on several machines send the same owner ids, as after a start from one memory image. */
    FORKED_ON_SEVERAL_HOSTS,
    THREADS;

    static final List<Fleet> ANY =
            List.of(OWN_HOSTS, OWN_HOSTS, ONE_HOST, FORKED_ON_ONE_HOST, FORKED_ON_SEVERAL_HOSTS, THREADS);
    public static final List<Fleet> PROCESSES =
            ANY.stream().filter(fleet -> fleet != THREADS).toList();
    public static final List<Fleet> FORKED = List.of(FORKED_ON_ONE_HOST, FORKED_ON_SEVERAL_HOSTS);

    /** Returns the simulated client process of each worker. Workers that are threads share one process. */
    public List<Program> start(World world, Dice dice, int workers) {
        return start(world, dice, workers, world.setup().wire());
    }

    public List<Program> start(World world, Dice dice, int workers, WireVersion wire) {
        Program.Library library = dice.chance(0.75) ? Program.Library.PUBLISHED : Program.Library.OURS;
        Host shared = world.newHost();
        long parentBase = dice.bits();
        if (this == THREADS) {
            return Collections.nCopies(workers, world.program(new Program.Identity(shared, wire, library, parentBase)));
        }
        List<Program> programs = new ArrayList<>();
        for (int i = 0; i < workers; i++) {
            Host host = this == ONE_HOST || this == FORKED_ON_ONE_HOST ? shared : world.newHost();
            long base = FORKED.contains(this) ? parentBase : dice.bits();
            programs.add(world.program(new Program.Identity(host, wire, library, base)));
        }
        return programs;
    }
}
