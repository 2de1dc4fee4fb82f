package io.ticketing.app.operations.settings.names;

import io.ticketing.protocol.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;

/** Reads and writes the use and the longest normal hold, as people write them in a table of names. */
public final class ExpectationText {
    private ExpectationText() {}

    /** Reads a use in English or German. Case, spaces, hyphens and a final "lock" or "key" do not matter. */
    static Optional<KeyUse> use(String text) {
        String word = text.toLowerCase(Locale.ROOT).replaceAll("[\\s_.-]", "").replaceFirst("(lock|key)?s?$", "");
        return switch (word) {
            case "mutex", "mutexe", "mutualexclusion" -> Optional.of(KeyUse.MUTEX);
            case "job", "cron", "cronjob", "scheduledjob", "scheduledtask", "batchjob" -> Optional.of(KeyUse.JOB);
            case "leader", "leaderelection", "election", "leadership", "leaderwahl" -> Optional.of(KeyUse.LEADER);
            case "marker",
                    "markierung",
                    "dedup",
                    "dedupe",
                    "deduplication",
                    "duplicateprotection",
                    "duplikatschutz",
                    "idempotency",
                    "cooldown" -> Optional.of(KeyUse.MARKER);
            default -> Optional.empty();
        };
    }

    /** Reads a duration of at least a millisecond. A number without a unit counts seconds. */
    static Optional<Duration> hold(String text) {
        // A German spreadsheet saves 1200 as "1.200".
        if (text.matches("[1-9]\\d{0,2}\\.\\d{3}\\D*")) {
            return Optional.empty();
        }
        return DurationText.read(text, ChronoUnit.SECONDS)
                .map(hold -> hold.truncatedTo(ChronoUnit.MILLIS))
                .filter(Duration::isPositive);
    }

    /** Writes a duration in the largest unit that keeps it exact. The text is the same in every language. */
    public static String written(Duration hold) {
        if (hold.toMillisPart() != 0) {
            return hold.toMillis() + " ms";
        }
        if (hold.toSecondsPart() != 0) {
            return hold.toSeconds() + " s";
        }
        return hold.toMinutesPart() != 0 ? hold.toMinutes() + " min" : hold.toHours() + " h";
    }
}
