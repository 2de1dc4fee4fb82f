package io.ticketing.app.operations.recording.history;

import com.google.protobuf.ByteString;
import io.ticketing.app.operations.analysis.findings.FindingKind;
import io.ticketing.app.operations.analysis.findings.stored.DiagnosisCodec;
import io.ticketing.app.operations.connection.Target;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.state.Journal;
import io.ticketing.app.operations.testing.Observed;
import io.ticketing.observer.ObservedHolder;
import io.ticketing.observer.ObservedKey;
import io.ticketing.observer.ReportedKey;
import io.ticketing.observer.proto.DiagnosisEntry;
import io.ticketing.observer.proto.ExaminedPeriod;
import io.ticketing.observer.proto.FindingEntry;
import io.ticketing.observer.proto.JournalEntry;
import io.ticketing.observer.proto.Judge;
import io.ticketing.protocol.HostPort;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.MatrixRow;
import io.ticketing.protocol.WireVersion;
import java.util.List;
import java.util.Optional;

/** A hang that began ten minutes before an instant, as the server's keys and a monitor's journal tell of it. */
record StoredHang(long nowNanos) {
    static final Target TARGET = Target.at(new HostPort("db7", 5225));
    static final Judge JUDGE =
            Judge.newBuilder().setId("judge").setDiagnosing(true).build();
    static final long FAILURES = 1_200;

    private static final String KEY = "payment";
    private static final long TOKEN = 7;

    ClockMapping clock() {
        return new ClockMapping(nowNanos, 1_800_000_000_000L);
    }

    long sinceNanos() {
        return nowNanos - 600 * Observed.SECOND;
    }

    /** Returns the key, whose one waiter has only just come. */
    ReportedKey key() {
        return key(7, 1);
    }

    /** Returns that key with the same hold. The connection 0 has closed. */
    ReportedKey key(long connection, long owner) {
        return key(KEY, holder(TOKEN, owner, connection, "10.0.8.3:4000", sinceNanos()));
    }

    /** Returns that key with the same hold, as a leader has it that does not know the holder's address. */
    ReportedKey inherited(long owner) {
        return key(KEY, holder(TOKEN, owner, ObservedHolder.EARLIER_CONNECTION, "", sinceNanos()));
    }

    /** Returns a key that a new connection of the holder's host has just been granted. */
    ReportedKey retaken(String name, long owner) {
        return key(name, holder(TOKEN + 1, owner, 8, "10.0.8.3:4001", nowNanos));
    }

    private static ObservedHolder holder(long token, long owner, long connection, String address, long grantedNanos) {
        return new ObservedHolder(
                token,
                owner,
                connection,
                address,
                3_600_000,
                grantedNanos + 3_600 * Observed.SECOND,
                grantedNanos,
                WireVersion.V0_3);
    }

    private ReportedKey key(String name, ObservedHolder holder) {
        return new ReportedKey(
                Key.of(name),
                ObservedKey.Holding.HELD,
                holder,
                1,
                nowNanos,
                nowNanos,
                MatrixRow.A1,
                List.of(Observed.waiter(2, nowNanos)),
                List.of());
    }

    FindingEntry finding() {
        FindingEntry.Builder finding = ofKind(FindingKind.HANGING_HOLDER).toBuilder();
        finding.getStepBuilder()
                .setKind("release")
                .addHoldsBuilder()
                .setKey(ByteString.copyFromUtf8(KEY))
                .setFencingToken(TOKEN);
        finding.addEvidenceBuilder().setName("latestFailures").setCount(FAILURES);
        finding.addEvidenceBuilder().setName("usualHoldSeconds").setFigure(2);
        return finding.build();
    }

    FindingEntry ofKind(FindingKind kind) {
        return FindingEntry.newBuilder()
                .setKind(kind.id())
                .setSeverity("warning")
                .setSubject(KEY)
                .addKeys(ByteString.copyFromUtf8(KEY))
                .setSinceMillis(clock().wallMillisAt(sinceNanos()))
                .build();
    }

    JournalEntry diagnosis(long writtenNanos, FindingEntry... findings) {
        return JournalEntry.newBuilder()
                .setId(DiagnosisCodec.ID)
                .setWrittenMillis(clock().wallMillisAt(writtenNanos))
                .setDiagnosis(DiagnosisEntry.newBuilder()
                        .setJudge(JUDGE.getId())
                        .setExamined(ExaminedPeriod.newBuilder()
                                .setSinceMillis(clock().wallMillisAt(sinceNanos()))
                                .setUntilMillis(clock().wallMillisAt(writtenNanos)))
                        .setWhole(true)
                        .addAllFindings(List.of(findings)))
                .build();
    }

    Journal journal(long writtenNanos, FindingEntry... findings) {
        return Journal.of(clock(), List.of(diagnosis(writtenNanos, findings))).withJudge(Optional.of(JUDGE));
    }
}
