package io.ticketing.app.cli.locks;

import io.ticketing.app.cli.base.ExitCode;
import io.ticketing.app.cli.base.OutcomePrinter;
import io.ticketing.app.cli.base.terminal.Printer;
import io.ticketing.app.operations.action.release.ReleaseResult;
import io.ticketing.app.operations.action.release.SeenLock;
import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.state.clients.HandOwners;
import io.ticketing.app.operations.state.clients.HolderStates;
import io.ticketing.client.ReleaseOutcome;
import io.ticketing.observer.ClientAddress;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ReportedKey;
import io.ticketing.problem.Problem;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prints the locks of a bulk {@code force-release}: as a dry run, in the confirmation prompt, or with their outcomes.
 */
final class LockListPrinter {
    private static final List<ExitCode> BY_URGENCY =
            List.of(ExitCode.OK, ExitCode.NOT_CURRENT, ExitCode.USAGE, ExitCode.NO_CONNECTION, ExitCode.UNKNOWN);

    /** Limits the error messages, because they can differ for each key and thousands of them would hide the summary. */
    private static final int MAX_MESSAGES = 5;

    private final List<SeenLock> locks;
    private final Map<Key, ReportedKey> keys;
    private final HolderStates states;
    private final NameLookup lookup;
    private final Printer errors;

    /**
     * Creates a printer for these locks.
     *
     * @param keys all keys of the server
     */
    LockListPrinter(List<SeenLock> locks, List<ReportedKey> keys, NameLookup lookup, Printer errors) {
        this.locks = locks;
        this.keys = keys.stream().collect(Collectors.toMap(ReportedKey::key, state -> state));
        this.states = HolderStates.among(keys::stream);
        this.lookup = lookup;
        this.errors = errors;
    }

    private Optional<ObservedHolder> holderOf(SeenLock lock) {
        return lock.holderIn(Optional.ofNullable(keys.get(lock.key())));
    }

    private String stateOf(SeenLock lock) {
        return holderOf(lock)
                .map(holder -> switch (states.of(holder)) {
                    case CONNECTED -> "connected";
                    case CONNECTED_ELSEWHERE -> "connected elsewhere";
                    case NOT_SEEN -> "not seen";
                    case GONE -> "gone";
                })
                .orElse("not current");
    }

    private String addressOf(SeenLock lock) {
        return holderOf(lock).map(ObservedHolder::address).orElse("");
    }

    /** Formats a lock. The line starts with the key and the token, so that {@link LockListFile} can parse it. */
    private String line(SeenLock lock) {
        String others = lock.otherKeys().stream().map(KeyText::escaped).collect(Collectors.joining(" + "));
        return Stream.of(
                        pair(lock),
                        lookup.client(addressOf(lock)),
                        stateOf(lock),
                        others.isEmpty() ? "" : "with " + others)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("  "));
    }

    private static String pair(SeenLock lock) {
        return KeyText.escaped(lock.key()) + " " + Long.toUnsignedString(lock.fencingToken());
    }

    void printDryRun(Printer out, String server) {
        for (SeenLock lock : locks) {
            out.print(
                    line(lock),
                    fields(
                            lock,
                            "dry run",
                            "address",
                            ClientAddress.withoutName(addressOf(lock)),
                            "holder",
                            stateOf(lock),
                            "addressTokenName",
                            ClientAddress.tokenName(addressOf(lock))));
        }
        errors.line("This was a dry run of " + Formats.counted(locks.size(), "lock") + " on " + server
                + ", and nothing was released. " + holders());
    }

    /** Returns the list of locks followed by the confirmation question. */
    String question(String server) {
        return Stream.concat(
                        locks.stream().map(this::line),
                        Stream.of("Release " + Formats.counted(locks.size(), "lock") + " on " + server + "? "
                                + holders()))
                .collect(Collectors.joining(System.lineSeparator()));
    }

    private String holders() {
        List<SeenLock> byHand = locks.stream()
                .filter(lock -> holderOf(lock)
                        .filter(holder -> HandOwners.isByHand(holder.owner()))
                        .isPresent())
                .toList();
        return "Locks by the state of their holder: " + tally(locks.stream().map(this::stateOf)) + "."
                + (byHand.isEmpty()
                        ? ""
                        : " Ask before you release those that are marked as taken by hand: "
                                + SeenLock.firstKeysOf(byHand) + ".");
    }

    private static String tally(Stream<String> words) {
        return words
                .collect(Collectors.groupingBy(word -> word, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + count.getKey())
                .collect(Collectors.joining(", "));
    }

    /** Prints a line for each lock, and returns the exit code of the outcome that needs the most attention. */
    ExitCode printResults(Printer out, List<ReleaseResult> results) {
        List<OutcomePrinter.PrintableOutcome> endings =
                results.stream().map(LockListPrinter::ending).toList();
        for (int i = 0; i < locks.size(); i++) {
            OutcomePrinter.PrintableOutcome outcome = endings.get(i);
            SeenLock lock = locks.get(i);
            out.print(
                    pair(lock) + "  " + outcome.outcome(),
                    fields(lock, outcome.outcome(), "message", outcome.message()));
        }
        errors.line("Outcomes: " + tally(endings.stream().map(OutcomePrinter.PrintableOutcome::outcome)) + ".");
        endings.stream()
                .filter(ending -> ending.code() != ExitCode.OK && ending.code() != ExitCode.NOT_CURRENT)
                .map(OutcomePrinter.PrintableOutcome::message)
                .distinct()
                .limit(MAX_MESSAGES)
                .forEach(message -> errors.line("ticketing: " + message));
        return endings.stream()
                .map(OutcomePrinter.PrintableOutcome::code)
                .max(Comparator.comparingInt(BY_URGENCY::indexOf))
                .orElseThrow();
    }

    private static OutcomePrinter.PrintableOutcome ending(ReleaseResult result) {
        return switch (result) {
            case ReleaseResult.Attempted(ReleaseOutcome outcome) -> OutcomePrinter.ending("The key", outcome);
            case ReleaseResult.Forbidden(Problem problem) ->
                new OutcomePrinter.PrintableOutcome(ExitCode.USAGE, "not sent", problem.toString());
            case ReleaseResult.Skipped _ ->
                new OutcomePrinter.PrintableOutcome(
                        ExitCode.NO_CONNECTION,
                        "not sent",
                        AppProblem.of("release.skipped").toString());
        };
    }

    private static Object[] fields(SeenLock lock, String outcome, Object... more) {
        Stream<Object> common = Stream.of(
                "outcome",
                outcome,
                "key",
                lock.key().text(),
                "otherKeys",
                lock.otherKeys().stream().map(Key::text).toList(),
                "fencingToken",
                Long.toUnsignedString(lock.fencingToken()));
        return Stream.concat(common, Stream.of(more)).toArray();
    }
}
