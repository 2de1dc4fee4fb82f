package io.ticketing.app.operations.support.doctor;

import io.ticketing.app.operations.platform.words.AppProblem;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.Judges;
import io.ticketing.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Says what a setup lacks for a complete journal. Locks work without one, so these checks never fail. They warn only of
 * what has stopped working or differs between nodes, because scripts take a warning for a fault of the servers.
 */
final class JournalChecks {
    private static final String JOURNAL = "journal";
    private static final String MONITOR = "monitor";

    private JournalChecks() {}

    static void checkNode(JournalFacts node, DoctorResultBuilder results) {
        if (node.isOnDisk()) {
            results.passed(JOURNAL, AppProblem.of("doctor.journal.disk"));
        } else {
            results.notSetUp(
                    JOURNAL, AppProblem.of("doctor.journal.memory"), AppProblem.of("doctor.journal.memory.directory"));
        }
        if (node.watches().isEmpty()) {
            results.warned(
                    MONITOR, AppProblem.of("doctor.monitor.unknown"), AppProblem.of("doctor.monitor.unknown.retry"));
        } else {
            checkWatches(node.watches().get(), node.isStarting(), results);
        }
    }

    private static void checkWatches(WatchReader.Reading reading, boolean isStarting, DoctorResultBuilder results) {
        OptionalLong lastNanos = reading.watched().lastNanos();
        if (lastNanos.isEmpty()) {
            results.notSetUp(
                    MONITOR, AppProblem.of("doctor.monitor.never"), AppProblem.of("doctor.monitor.never.start"));
            return;
        }
        String age = Formats.duration(Math.max(0, reading.atNanos() - lastNanos.getAsLong()));
        if (reading.isWatched()) {
            Problem who = reading.judge().map(Judges::name).orElse(AppProblem.of("doctor.monitor.some"));
            results.passed(MONITOR, AppProblem.of("doctor.monitor.watches", who, age));
        } else if (isStarting) {
            results.notSetUp(
                    MONITOR, AppProblem.of("doctor.monitor.ended", age), AppProblem.of("doctor.monitor.never.start"));
        } else {
            results.warned(
                    MONITOR, AppProblem.of("doctor.monitor.ended", age), AppProblem.of("doctor.monitor.ended.check"));
        }
    }

    /** Reports the most basic way in which the nodes differ. What they all lack is in the result of each. */
    static void compare(List<JournalFacts> nodes, DoctorResultBuilder results) {
        if (nodes.size() < 2) {
            return;
        }
        Optional<Problem> settings = difference(
                        nodes,
                        JournalFacts::takesMonitors,
                        (yes, no) -> AppProblem.of("doctor.journal.differ.token", yes, no))
                .or(() -> difference(
                        nodes,
                        JournalFacts::isOnDisk,
                        (yes, no) -> AppProblem.of("doctor.journal.differ.disk", yes, no)));
        Optional<Problem> watched = difference(
                nodes.stream().filter(node -> node.watches().isPresent()).toList(),
                JournalFacts::isWatched,
                (yes, no) -> AppProblem.of("doctor.journal.differ.watched", yes, no));
        if (settings.isPresent()) {
            results.warned(JOURNAL, settings.get(), AppProblem.of("doctor.journal.differ.settings"));
        } else if (watched.isPresent()) {
            results.warned(JOURNAL, watched.get(), AppProblem.of("doctor.journal.differ.watched.check"));
        } else {
            results.passed(JOURNAL, AppProblem.of("doctor.journal.alike"));
        }
    }

    private static Optional<Problem> difference(
            List<JournalFacts> nodes, Predicate<JournalFacts> has, BiFunction<String, String, Problem> sentence) {
        String with = addresses(nodes, has);
        String without = addresses(nodes, has.negate());
        return with.isEmpty() || without.isEmpty() ? Optional.empty() : Optional.of(sentence.apply(with, without));
    }

    private static String addresses(List<JournalFacts> nodes, Predicate<JournalFacts> chosen) {
        return nodes.stream().filter(chosen).map(JournalFacts::address).collect(Collectors.joining(", "));
    }
}
