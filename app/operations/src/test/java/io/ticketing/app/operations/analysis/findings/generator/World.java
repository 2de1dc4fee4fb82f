package io.ticketing.app.operations.analysis.findings.generator;

import io.ticketing.app.operations.connection.Target;
import io.ticketing.recording.SignalEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.BiConsumer;
import java.util.function.DoubleSupplier;

/** The environment of one simulated run: the lock service, the clients' machines, the key names and the clock. */
public final class World {
    /** The earliest start of an incident. Any failover before the incident is over by then. */
    private static final double SETTLED_SECONDS = 20;

    private static final double MAX_SECONDS = 400;

    private final Story story;
    private final Dice dice;
    private final Setup setup;
    private final VirtualTime time = new VirtualTime();
    private final Service service;
    private final KeyNames names;
    private final List<String> notes = new ArrayList<>();
    private OptionalLong troubleNanos = OptionalLong.empty();
    private OptionalLong nodeLostNanos = OptionalLong.empty();
    private boolean failsOverInTrouble;
    private long calmUntilNanos = Long.MAX_VALUE;
    private long endNanos;
    private int hosts;

    private World(Story story, long seed) {
        this.story = story;
        dice = new Dice(new SplittableRandom(seed).nextLong() ^ story.name().hashCode());
        setup = story.adjust(Setup.random(dice), dice);
        service = new Service(setup, time, dice);
        names = new KeyNames(dice);
        notes.add(setup.toString());
    }

    /** Runs the simulation. The same seed gives the same requests and replies, however often the observer samples. */
    public static Run play(Story story, long seed, Sampling sampling) {
        return new World(story, seed).play(seed, sampling);
    }

    /** Runs a simulation that is too long to keep. A reader gets the signals as it goes, and the result has none. */
    public static Run follow(Story story, long seed, BiConsumer<Target, SignalEntry> reader) {
        World world = new World(story, seed);
        Observer observer = new Observer(world.service, world.time, Sampling.HISTORY, new Dice(seed));
        Runnable passOn = () -> {
            observer.signals().forEach(entry -> reader.accept(observer.target(), entry));
            observer.signals().clear();
        };
        world.every(() -> 1, passOn);
        Run run = world.play(seed, observer);
        passOn.run();
        return run;
    }

    private Run play(long seed, Sampling sampling) {
        return play(seed, new Observer(service, time, sampling, new Dice(seed)));
    }

    private Run play(long seed, Observer observer) {
        endNanos = time.nowNanos() + VirtualTime.nanos(story.isHealthy() ? dice.between(90, 180) : MAX_SECONDS);
        if (setup.hasBackground()) {
            Background.start(this, dice);
        }
        if (setup.hasFailover()) {
            planFailover();
        }
        story.play(this, dice);
        time.runUntil(() -> endNanos);
        if (!story.isHealthy() && troubleNanos.isEmpty()) {
            throw new IllegalStateException("The trouble of " + story.name() + " never began with seed " + seed + ".");
        }
        return new Run(
                story,
                seed,
                String.join("; ", notes),
                observer.target(),
                observer.signals(),
                calmUntilNanos,
                troubleNanos,
                nodeLostNanos,
                endNanos);
    }

    private void planFailover() {
        if (story.isHealthy()) {
            after(dice.between(5, 80), this::failOver);
        } else if (dice.chance(0.3)) {
            after(dice.between(3, SETTLED_SECONDS - 10), this::failOver);
        } else {
            failsOverInTrouble = true;
        }
    }

    /** Interrupts the service for up to three seconds, in one of the ways that keep all locks. */
    public void failOver() {
        Node old = service.leader();
        if (setup.nodes() == 1) {
            noteNow("restart");
            service.restart(dice.between(1, 3));
            return;
        }
        Node next = dice.oneOf(service.followers());
        double electionSeconds = dice.scale(0.2, 3);
        if (dice.chance(0.4)) {
            boolean leadsAgain = dice.chance(0.5);
            noteNow(leadsAgain ? "the same leader in a new term" : "leader steps down");
            service.stepDown();
            after(electionSeconds, () -> service.elect(leadsAgain ? old : next));
            return;
        }
        service.kill(old);
        after(electionSeconds, () -> service.elect(next));
        if (dice.chance(0.5)) {
            noteNow("leader restarts");
            after(dice.between(1, 3), () -> service.start(old));
        } else {
            noteNow("leader dies");
            nodeLostNanos = OptionalLong.of(time.nowNanos());
        }
    }

    /** Stops the whole service for this long, in one of the ways that keep all locks. */
    public void interrupt(double seconds) {
        if (setup.nodes() == 1) {
            noteNow("restart");
            service.restart(seconds);
            return;
        }
        int lost = dice.oneOf(1, setup.nodes() / 2 + 1, setup.nodes());
        noteNow(lost == 1 ? "slow failover" : lost + " nodes stop");
        List<Node> stopped = new ArrayList<>(service.followers().subList(0, lost - 1));
        stopped.add(service.leader());
        stopped.forEach(service::kill);
        after(seconds, () -> {
            stopped.forEach(service::start);
            service.elect(dice.oneOf(service.nodes()));
        });
    }

    /** Runs the action after a random period of normal work. */
    void afterWarmUp(Runnable action) {
        after(dice.between(SETTLED_SECONDS, 60), action);
    }

    /** Marks the start of the incident. Only the first call counts. */
    void troubleBegins() {
        if (troubleNanos.isEmpty()) {
            noteNow("trouble");
            calmEnds();
            troubleNanos = OptionalLong.of(time.nowNanos());
            endNanos = time.nowNanos() + VirtualTime.nanos(story.secondsToFind());
            if (failsOverInTrouble) {
                after(dice.between(3, 20), this::failOver);
            }
        }
    }

    /** Marks when things begin to go wrong, for an incident that becomes detectable only later. */
    void calmEnds() {
        calmUntilNanos = Math.min(calmUntilNanos, time.nowNanos());
    }

    /** Sets the end of a run whose story decides its own length. */
    public void endAfter(double seconds) {
        endNanos = time.nowNanos() + VirtualTime.nanos(seconds);
    }

    /** Returns the seconds since the start of the run. */
    public double nowSeconds() {
        return VirtualTime.secondsAt(time.nowNanos());
    }

    boolean isInTrouble() {
        return troubleNanos.isPresent();
    }

    /** Records a random choice of the simulation, for the report of a wrong diagnosis. Fractions are rounded. */
    @SuppressWarnings("AnnotateFormatMethod") // @FormatMethod is not on the tests' class path.
    public void note(String format, Object... values) {
        notes.add(String.format(Locale.ROOT, format, values));
    }

    private void noteNow(String what) {
        note("%s at %.1f s", what, nowSeconds());
    }

    public void after(double seconds, Runnable action) {
        time.after(seconds, action);
    }

    /** Runs the action repeatedly, with a pause before each run. */
    public void every(DoubleSupplier pauseSeconds, Runnable action) {
        after(pauseSeconds.getAsDouble(), () -> {
            action.run();
            every(pauseSeconds, action);
        });
    }

    Service service() {
        return service;
    }

    public KeyNames names() {
        return names;
    }

    Setup setup() {
        return setup;
    }

    public Host newHost() {
        hosts++;
        return new Host("10.1." + hosts / 200 + "." + (10 + hosts % 200), dice);
    }

    public Program program(Program.Identity identity) {
        return new Program(service, time, dice, identity);
    }

    /** Starts a simulated client process on its own machine. */
    public Program program() {
        return Fleet.OWN_HOSTS.start(this, dice, 1).getFirst();
    }

    /**
     * Starts this many workers of one application. How they are spread over processes and machines is chosen at random
     * from {@code layouts}.
     */
    List<Program> workers(int count, List<Fleet> layouts) {
        Fleet fleet = dice.oneOf(layouts);
        note("%d workers as %s", count, fleet);
        return fleet.start(this, dice, count);
    }
}
