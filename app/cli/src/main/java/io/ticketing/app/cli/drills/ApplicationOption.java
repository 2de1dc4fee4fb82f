package io.ticketing.app.cli.drills;

import io.ticketing.app.cli.base.CommandMistakes;
import io.ticketing.app.cli.base.CommandPart;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.drills.application.ApplicationDrill;
import io.ticketing.app.drills.plans.FaultPlan;
import io.ticketing.app.drills.plans.PlanReader;
import io.ticketing.app.operations.platform.yaml.YamlProblem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options of {@code ticketing drill} for playing a plan, usually with the user's application, as a picocli mixin. */
final class ApplicationOption extends CommandPart {
    private static final Set<String> OWN = Set.of("--plan", "--check", "--seed", "--stalls", "--no-faults");
    private static final Set<String> SHARED =
            Set.of("--nodes", "--wire", "--port", "--data-dir", "--report", "--json", "--junit");

    /** These options shape the cluster or the check, so a run without faults repeats them. */
    private static final Set<String> REPEATED = Set.of("--plan", "--nodes", "--wire", "--port", "--check");

    private static final Set<String> WITHOUT_COMMAND =
            Set.of("--plan", "--seed", "--wire", "--report", "--json", "--junit");

    private static final int DEFAULT_CALM_SECONDS = 60;

    /** A new seed has at most six digits, so that it is easy to type again. */
    private static final long SEEDS = 1_000_000;

    @Option(
            names = "--plan",
            paramLabel = "FILE",
            description =
                    "The YAML file with the faults to play while COMMAND runs (default: a built-in plan). Without COMMAND, the plan's own"
                            + " requests are sent.")
    private @Nullable Path planFile;

    @Option(
            names = "--check",
            paramLabel = "COMMAND",
            description = "A shell command that runs after the application has stopped, and exits with code 0 if the"
                    + " application's data is correct.")
    private @Nullable String check;

    @Option(
            names = "--seed",
            paramLabel = "NUMBER",
            description =
                    "Repeat the plan's random choices of an earlier run (default: the plan's seed, or a new one).")
    private @Nullable Long seed;

    @Option(
            names = "--stalls",
            paramLabel = "NUMBER",
            description = "Stall a holder at this many moments of its work, for each pattern of keys, from 1 to 100."
                    + " More moments find narrower windows, and each takes one lease (default: 10).")
    private @Nullable Integer stalls;

    @Option(
            names = "--no-faults",
            description = "Run COMMAND and the check without any fault, for 60 s or the time in --seconds.")
    private boolean hasNoFaults;

    @Parameters(
            paramLabel = "COMMAND",
            description = "Your application, given after --. It gets the nodes' addresses in TICKETING_SERVERS, and is"
                    + " tested instead of the drill's own workers.")
    private List<String> command = new ArrayList<>();

    boolean hasCommand() {
        return !command.isEmpty();
    }

    boolean hasPlan() {
        return planFile != null;
    }

    /** Throws a usage error if an option does not apply to the kind of drill that was asked for. */
    void checkOptions() {
        List<String> typed = spec.commandLine().getParseResult().originalArgs();
        // An empty variable after -- must not turn the test of an application into one without it.
        if (!hasCommand() && hasPlan() && !typed.contains("--")) {
            givenOptions()
                    .filter(option -> !WITHOUT_COMMAND.contains(option))
                    .findFirst()
                    .ifPresent(option -> {
                        throw usageError(
                                OWN.contains(option)
                                        ? option + " needs an application to test. Add its command after --."
                                        : option
                                                + " does not apply to a plan without an application, which is played on a temporary"
                                                + " cluster that the plan describes. Remove " + option + ".");
                    });
            return;
        }
        if (!hasCommand()) {
            givenOptions().filter(OWN::contains).findFirst().ifPresent(option -> {
                throw usageError(option + " needs an application to test. Add its command after --.");
            });
            return;
        }
        if (typed.indexOf("--") != typed.size() - command.size() - 1) {
            throw usageError("Unexpected argument: " + command.getFirst() + ". Put an application's command after --.");
        }
        CommandMistakes.ofCommand(command).forEach(this::warn);
        givenOptions()
                .filter(option -> !OWN.contains(option) && !SHARED.contains(option))
                .filter(option -> !(hasNoFaults && option.equals("--seconds")))
                .findFirst()
                .ifPresent(option -> {
                    throw usageError(option + " does not apply to a drill with an application, which starts its own"
                            + " cluster and takes its faults from --plan. Remove " + option + ".");
                });
        if (hasNoFaults && stalls != null) {
            throw usageError("--stalls cannot be combined with --no-faults. Remove one of them.");
        }
        if (check != null && check.isBlank()) {
            throw usageError("--check is empty, so it would always pass. Give a command, or remove --check.");
        }
    }

    private Stream<String> givenOptions() {
        return spec.commandLine().getParseResult().matchedOptions().stream().map(OptionSpec::longestName);
    }

    /** Reads the plan, and lets the options override its cluster. */
    private FaultPlan plan(LocalClusterOption local) {
        FaultPlan read = planFile == null ? PlanReader.builtIn() : read(planFile);
        return new FaultPlan(
                local.nodesOr(read.nodes()),
                local.wireOr(read.wire()),
                read.electionTimeout(),
                read.seed(),
                read.isThorough() && !hasNoFaults,
                stallsOr(read),
                hasNoFaults ? List.of() : read.faults(),
                read.test());
    }

    FaultPlan planWithoutCommand(LocalClusterOption local) {
        FaultPlan plan = plan(local);
        if (plan.needsApplication()) {
            throw usageError("The plan " + planFile + " needs an application to test. Add its command after --.");
        }
        return plan;
    }

    long seedOf(FaultPlan plan) {
        return seed == null
                ? plan.seed().orElseGet(() -> ThreadLocalRandom.current().nextLong(SEEDS))
                : seed;
    }

    ApplicationDrill.Request request(LocalClusterOption local, int seconds) {
        FaultPlan plan = plan(local);
        if (!plan.test().requests().isEmpty()) {
            warn("The requests of " + planFile + " are left out, because your application sends its own.");
        }
        return new ApplicationDrill.Request(
                planName(),
                plan,
                seedOf(plan),
                command,
                Optional.ofNullable(check),
                hasNoFaults ? Duration.ofSeconds(isGiven("--seconds") ? seconds : DEFAULT_CALM_SECONDS) : Duration.ZERO,
                drillWords());
    }

    String planName() {
        if (hasNoFaults) {
            return "no faults";
        }
        return planFile == null ? "built-in" : planFile.toString();
    }

    /** The scripts that are seldom on the PATH pass the name by which they were called. */
    private List<String> drillWords() {
        Stream<String> options = spec.commandLine().getParseResult().matchedOptions().stream()
                .filter(option -> REPEATED.contains(option.longestName()))
                .distinct()
                .flatMap(option -> Stream.of(
                        option.longestName(), option.originalStringValues().getLast()));
        return Stream.concat(Stream.of(System.getProperty("ticketing.launcher", "ticketing"), "drill"), options)
                .toList();
    }

    private int stallsOr(FaultPlan plan) {
        if (stalls == null) {
            return plan.stalls();
        }
        if (stalls < 1 || stalls > FaultPlan.MAX_STALLS) {
            throw usageError("--stalls must be from 1 to " + FaultPlan.MAX_STALLS + ", not " + stalls + ".");
        }
        if (!plan.isThorough()) {
            throw usageError("--stalls needs a thorough plan. Add \"thorough: true\" to " + planFile + ".");
        }
        return stalls;
    }

    private FaultPlan read(Path file) {
        if (isGiven("--nodes")) {
            throw usageError("--nodes cannot be combined with --plan. Set \"nodes\" in " + file + " instead.");
        }
        return switch (PlanReader.read(file)) {
            case PlanReader.Valid(FaultPlan plan) -> plan;
            case PlanReader.Unreadable(List<YamlProblem> problems) -> {
                Printer errors = new Printer(spec.commandLine().getErr(), false);
                problems.forEach(problem -> errors.line(problem.toString()));
                throw usageError("The plan " + file + " cannot be used. Correct the problems above.");
            }
        };
    }
}
