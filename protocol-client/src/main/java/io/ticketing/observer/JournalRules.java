package io.ticketing.observer;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.JournalEntryOrBuilder;
import io.ticketing.observer.proto.SumsPeriod;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** The rules of the journal that servers, writers and readers share. This class is internal, and thread-safe. */
public final class JournalRules {
    /** How long running nodes keep an entry after it was last written. Sums have {@linkplain #ageOf ages of their own}. */
    public static final Duration AGE = Duration.ofDays(30);

    public static final int MAX_ENTRY_BYTES = 256 * 1024;
    public static final int MAX_ID_BYTES = 256;
    public static final int MAX_ENTRIES_IN_A_WRITE = 200;

    /** The heap that a node needs for an entry besides its bytes. */
    public static final int ENTRY_OVERHEAD_BYTES = 280;

    /** The length of a note's text, in code points. */
    public static final int MAX_NOTE_LENGTH = 500;

    private static final String HMAC = "HmacSHA256";
    private static final byte[] PURPOSE = "ticketing journal 1".getBytes(StandardCharsets.US_ASCII);

    private JournalRules() {}

    /**
     * Returns whether an entry takes the place of the known one with its key. Nobody can rewrite a note, or the
     * explanation of a release, which can only become confirmed.
     */
    public static boolean replaces(JournalEntry next, @Nullable JournalEntry known) {
        if (known == null) {
            return true;
        }
        if (next.hasNote()) {
            return false;
        }
        if (next.hasRelease()) {
            return next.getRelease().getConfirmed() && !known.getRelease().getConfirmed();
        }
        // A node forgets the diagnosis in a restart, so a new monitor may not know the version that a reader has.
        return versionOf(next) > versionOf(known)
                || !next.getDiagnosis().getJudge().equals(known.getDiagnosis().getJudge());
    }

    /** Returns the counter that orders the versions of an entry. It begins at the date of the first, and never falls. */
    public static long versionOf(JournalEntryOrBuilder entry) {
        return Math.max(entry.getVersion(), entry.getWrittenMillis());
    }

    /**
     * Dates an entry, and makes it replace the known one even if the clock of either is wrong. A counter that is ahead of
     * the date goes on at the pace of the clock, so it also passes the versions that this writer has missed.
     */
    public static JournalEntry after(@Nullable JournalEntry known, JournalEntry.Builder next, long nowMillis) {
        long version = known == null ? 0 : versionOf(known) + Math.max(1, nowMillis - known.getWrittenMillis());
        return next.setWrittenMillis(nowMillis)
                .setVersion(version > nowMillis ? version : 0)
                .build();
    }

    /** Returns how long running nodes keep this entry after it was last written. */
    public static Duration ageOf(JournalEntry entry) {
        return entry.hasSums() ? ageOf(entry.getSums().getPeriod()) : AGE;
    }

    /** Sums are kept for two of their periods, so that one can be compared with the other. */
    public static Duration ageOf(SumsPeriod period) {
        return switch (period) {
            case SUMS_PERIOD_DAY -> Duration.ofDays(2);
            case SUMS_PERIOD_WEEK -> Duration.ofDays(14);
            case SUMS_PERIOD_MONTH -> Duration.ofDays(60);
            case SUMS_PERIOD_UNSPECIFIED, UNRECOGNIZED -> AGE;
        };
    }

    /** Guesses the age of an entry that comes without one. A date that would end it at once may be from a wrong clock. */
    public static long ageMillisByDate(JournalEntry entry, long nowMillis) {
        long ageMillis = nowMillis - entry.getWrittenMillis();
        return ageMillis > 0 && ageMillis < ageOf(entry).toMillis() ? ageMillis : 0;
    }

    /**
     * Returns an entry as another service may keep it. What was open has ended with its last version. A diagnosis, usual
     * values and names are of no use there, and could make it page.
     */
    public static Optional<JournalEntry> asPast(JournalEntry entry) {
        JournalEntry.Builder ended = entry.toBuilder().setVersion(versionOf(entry) + 1);
        if (entry.hasIncident() && entry.getIncident().getEndedMillis() == 0) {
            ended.getIncidentBuilder().setEndedMillis(entry.getWrittenMillis());
        } else if (entry.hasWarning() && entry.getWarning().getUntilMillis() == 0) {
            ended.getWarningBuilder().setUntilMillis(entry.getWrittenMillis()).setPausedMillis(0);
        } else {
            return Optional.of(entry).filter(kept -> !kept.hasDiagnosis() && !kept.hasUsual() && !kept.hasNames());
        }
        return Optional.of(ended.build());
    }

    /** Returns the proof that a writer knows this token, which is empty for an empty token. */
    public static ByteString proof(byte[] token, ByteString challenge) {
        if (token.length == 0) {
            return ByteString.EMPTY;
        }
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(token, HMAC));
            mac.update(PURPOSE);
            return ByteString.copyFrom(mac.doFinal(challenge.toByteArray()));
        } catch (GeneralSecurityException missing) {
            throw new IllegalStateException("Every Java has " + HMAC + ".", missing);
        }
    }
}
