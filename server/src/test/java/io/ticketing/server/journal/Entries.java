package io.ticketing.server.journal;

import com.google.protobuf.ByteString;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.IncidentEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.MinuteEntry;
import io.ticketing.observer.proto.NoteEntry;
import io.ticketing.observer.proto.ReleaseEntry;
import io.ticketing.observer.proto.UsualEntry;
import io.ticketing.observer.proto.WatchEntry;
import java.util.List;

/** Entries for tests. */
public final class Entries {
    private Entries() {}

    static JournalEntry.Builder entry(String id, long writtenMillis) {
        return JournalEntry.newBuilder().setId(id).setWrittenMillis(writtenMillis);
    }

    /** Returns an incident that has ended, and has about this size. */
    static JournalEntry incident(String id, long writtenMillis, int bytes) {
        return entry(id, writtenMillis)
                .setIncident(
                        IncidentEntry.newBuilder().setEndedMillis(writtenMillis).setSubject("s".repeat(bytes)))
                .build();
    }

    static JournalEntry incident(String id, long writtenMillis) {
        return incident(id, writtenMillis, 10);
    }

    static JournalEntry openIncident(String id, long writtenMillis) {
        return entry(id, writtenMillis).setIncident(IncidentEntry.newBuilder()).build();
    }

    static JournalEntry minute(String id, long writtenMillis) {
        return entry(id, writtenMillis)
                .setMinute(MinuteEntry.newBuilder()
                        .setStartMillis(writtenMillis)
                        .setServedNanos(60_000_000_000L)
                        .setGrants(200_000)
                        .setTimeouts(1_000)
                        .setWaiters(1_000)
                        .setHeld(1_000)
                        .setLongestWaitNanos(30_000_000_000L))
                .build();
    }

    static JournalEntry watch(String id, long writtenMillis) {
        return entry(id, writtenMillis).setWatch(WatchEntry.newBuilder()).build();
    }

    static JournalEntry usual(String id, long writtenMillis) {
        return entry(id, writtenMillis).setUsual(UsualEntry.newBuilder()).build();
    }

    static JournalEntry diagnosis(long writtenMillis) {
        return entry("diagnosis", writtenMillis)
                .setDiagnosis(DiagnosisEntry.newBuilder()
                        .addFindings(FindingEntry.newBuilder().setSubject("s".repeat(5_000))))
                .build();
    }

    public static JournalEntry release(String key, long fencingToken, long writtenMillis, String reason) {
        return entry(key + "#" + fencingToken, writtenMillis)
                .setRelease(ReleaseEntry.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setFencingToken(fencingToken)
                        .setReason(reason))
                .build();
    }

    static JournalEntry note(String id, long writtenMillis, String text) {
        return entry(id, writtenMillis)
                .setNote(NoteEntry.newBuilder().setText(text))
                .build();
    }

    static List<String> ids(List<JournalEntry> entries) {
        return entries.stream().map(JournalEntry::getId).toList();
    }
}
