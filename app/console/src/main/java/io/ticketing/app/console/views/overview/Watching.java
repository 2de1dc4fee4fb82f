package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.findings.DiagnosisScope;
import io.ticketing.app.operations.analysis.incidents.JournalReach;
import io.ticketing.app.operations.analysis.incidents.Trend;
import io.ticketing.app.operations.analysis.incidents.WatchedTime;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.observer.proto.JournalInfo;
import io.ticketing.observer.proto.Welcome;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Says of which part of a range the list of incidents knows nothing, and why. Instances are immutable.
 *
 * @param fromNanos the beginning of the range
 * @param isLive false for a recording or a window that has gone back, whose reader cannot start a monitor
 */
record Watching(OverviewSnapshot snapshot, long fromNanos, boolean isLive, JournalReach reach) {
    /** An incident takes about this long to open, and a restarted monitor reads what it has missed. */
    private static final long MIN_GAP_NANOS = TimeUnit.MINUTES.toNanos(2);

    private static final Texts texts = Texts.forPackageOf(Watching.class);

    /** Returns the times after the first watch that neither a monitor nor this console has examined. */
    List<WatchedTime.Period> gaps() {
        // A replay ends the last watch early if it does not have what the monitor knew at the time.
        long toldNanos =
                isLive ? Long.MAX_VALUE : snapshot.list().watched().lastNanos().orElse(Long.MIN_VALUE);
        return unexamined().stream()
                .filter(gap -> gap.untilNanos() <= toldNanos)
                .toList();
    }

    private List<WatchedTime.Period> unexamined() {
        if (!isRead()) {
            return List.of();
        }
        long firstNanos = Math.max(steady(fromNanos), examinedNanos());
        return snapshot.list().watched().gaps(firstNanos, ownNanos()).stream()
                .filter(gap -> gap.untilNanos() - gap.sinceNanos() >= MIN_GAP_NANOS)
                .toList();
    }

    /** Returns whether somebody has examined all of the range, so that an empty list means a calm time. */
    boolean isComplete() {
        return isRead()
                && knownNanos() - fromNanos < MIN_GAP_NANOS
                && unexamined().isEmpty();
    }

    /** Returns the two periods that a range's trends compare, for rows that the journal has kept since an instant. */
    Trend.Periods periods(OverviewRange range, long nowNanos, long keptNanos) {
        Duration length = range.compared().length();
        long knownNanos = isRead() ? Math.max(examinedNanos(), keptNanos) : nowNanos;
        Watching both = new Watching(snapshot, nowNanos - 2 * length.toNanos(), isLive, reach);
        return Trend.Periods.of(length, nowNanos, knownNanos, both.unexamined());
    }

    /** Says what a monitor or a better journal would add, and since when anything is known. Usually that is an empty string. */
    String sentence() {
        // A server that this console has started has no earlier life, and nobody can change how it is set up.
        if (snapshot.state().sandbox() || snapshot.faults().isLocalCluster()) {
            return "";
        }
        boolean isConnected = isLive && snapshot.state().link().isLive();
        if (isConnected && !isRead()) {
            return texts.text("watch.loading");
        }
        boolean isCut = snapshot.state().target().isPresent()
                && !snapshot.diagnosis().examined().isLoadingHistory()
                && knownNanos() - fromNanos >= MIN_GAP_NANOS;
        String cut = isCut ? texts.text("watch.reach", snapshot.time(knownNanos())) : "";
        return String.join(" ", isConnected ? lack() : "", cut).strip();
    }

    private String lack() {
        WatchedTime watched = snapshot.list().watched();
        List<JournalInfo> journals = snapshot.state().nodes().all().stream()
                .filter(node -> node.isLive())
                .map(node -> node.facts().welcome())
                .map(Welcome::getJournal)
                .toList();
        if (watched.includes(snapshot.now().nowNanos())) {
            return journals.stream().anyMatch(JournalInfo::getOnDisk) ? "" : texts.text("watch.memory");
        }
        return watched.lastNanos().isEmpty()
                ? texts.text("watch.never")
                : texts.text("watch.stopped", snapshot.time(watched.lastNanos().getAsLong()));
    }

    /** Returns the instant before which no incident can be listed. */
    private long knownNanos() {
        return Math.max(examinedNanos(), reach.incidentsNanos());
    }

    /** Returns when a monitor or this console first examined the server. */
    private long examinedNanos() {
        return snapshot.list().watched().periods().stream()
                .limit(1)
                .mapToLong(WatchedTime.Period::sinceNanos)
                .reduce(ownNanos(), Math::min);
    }

    private boolean isRead() {
        return snapshot.list().isCompleteFor(snapshot.state());
    }

    /** Returns since when this console's own analysis lists what no monitor has seen. */
    private long ownNanos() {
        DiagnosisScope scope = snapshot.diagnosis().scope();
        if (scope.toNanos() <= scope.fromNanos()
                || snapshot.diagnosis().judged().isPresent()) {
            return steady(snapshot.now().nowNanos());
        }
        return scope.minutes() < OverviewRange.HOUR.length().toMinutes()
                ? scope.fromNanos()
                : steady(scope.fromNanos());
    }

    /** Rounds an instant that moves with the present up to a minute, so that no text changes every second. */
    private long steady(long nanos) {
        long minute = TimeUnit.MINUTES.toMillis(1);
        return snapshot.now().nanosAt(Math.ceilDiv(snapshot.now().wallMillisAt(nanos), minute) * minute);
    }
}
