package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.account.PatternAccount;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Measure;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.DeclaredKeys;
import io.ticketing.app.operations.state.KeyMirror;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.observer.proto.JournalEntry;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * An open incident as a monitor has last written it. Times are from the local monotonic clock. Instances are immutable.
 *
 * @param seemsPresent whether the entry and the keys showed that the trouble goes on, when it was resumed
 */
record ToldIncident(JournalEntry entry, IncidentRecord record, boolean seemsPresent) {
    /** After a longer silence, the entry alone does not show that the trouble goes on. */
    private static final long FRESH_NANOS = TimeUnit.MINUTES.toNanos(2);

    /** After a longer silence, harm to the same pattern is taken for other trouble, and pages again. */
    private static final long RESUMED_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Returns the incident, or empty if it is too old to be resumed. Silence does not count while its key has the same hold. */
    static Optional<ToldIncident> of(JournalEntry entry, ClockMapping clock, KeyMirror keys, long nowNanos) {
        IncidentRecord record = new IncidentCodec(clock).decode(entry);
        boolean isUnchanged = record.key()
                .map(keys::holder)
                .filter(holder -> holder.grantedNanos() < record.lastNanos())
                .isPresent();
        long silentNanos = isUnchanged ? 0 : nowNanos - record.knownNanos();
        boolean seemsPresent = record.goesOn() && record.harm().isPresent() && silentNanos <= FRESH_NANOS;
        return Optional.of(new ToldIncident(entry, record, seemsPresent)).filter(_ -> silentNanos <= RESUMED_NANOS);
    }

    boolean isOnlyBuiltIn() {
        return entry.getIncident().getOnlyBuiltIn();
    }

    /** The built-in monitor may have joined the patterns of two services that this table of names tells apart. */
    boolean mayPageFor(PatternAccount pattern, DeclaredKeys declared) {
        return !isOnlyBuiltIn()
                || record.key().flatMap(declared::prefixOf).equals(declared.prefixOf(pattern.example()));
    }

    /** An analysis that has not grouped the keys yet has a narrower pattern for some of them. */
    boolean includes(PatternAccount pattern) {
        String text = pattern.pattern().text();
        return !record.subject().isEmpty()
                && (entry.getIncident().getPatternsList().contains(text)
                        || record.subject().equals(text)
                        || record.key().filter(pattern.example()::equals).isPresent()
                        || (!pattern.hasOtherKeys() && new KeyPattern(record.subject()).matches(pattern.example())));
    }

    Optional<Suffering> harm() {
        Subject subject = record.key()
                .<Subject>map(Subject.OfKey::new)
                .orElseGet(() -> new Subject.OfPattern(new KeyPattern(record.subject())));
        String culprit = record.blamed().stream().findFirst().orElse("");
        return record.harm()
                .map(sentence -> new Suffering(
                        subject, new Measure.Told(sentence), record.sinceNanos(), record.lastNanos(), culprit));
    }
}
