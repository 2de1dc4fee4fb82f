package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.analysis.account.PatternAccounts;
import io.ticketing.app.operations.analysis.statistics.pattern.LeaseFit;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.TerminalFormats;
import io.ticketing.app.operations.state.keys.KeyPattern;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * The columns that compare the leases of each pattern with its holds, in an export and in the output of
 * {@code keys --patterns}. The console shows some of them in the details of a pattern.
 */
public final class PatternColumns extends Columns<PatternSummary> {

    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int MAX_CLIENTS = 1_000;

    /** The sort order of the assessments of a lease's length. Those that call for a different lease come first. */
    private static final List<LeaseFit> BY_URGENCY = List.of(
            LeaseFit.TOO_SHORT,
            LeaseFit.OVERDUE,
            LeaseFit.TIGHT,
            LeaseFit.NEEDLESSLY_LONG,
            LeaseFit.RARELY_NEEDED,
            LeaseFit.LEFT_TO_EXPIRE,
            LeaseFit.FITS,
            LeaseFit.UNKNOWN);

    static final Comparator<PatternSummary> BY_VERDICT = Comparator.comparingInt(row -> BY_URGENCY.indexOf(row.fit()));

    public static final PatternColumns ALL = new PatternColumns();

    private PatternColumns() {
        addPattern(this);
        count("held", "HELD", 60, PatternSummary::held).printed("HELD", 4);
        field("clients", row -> new Cell.Whole(row.clients()))
                .shown("CLIENTS", 58, (row, _) -> count(row.clients()) + (row.clients() >= MAX_CLIENTS ? "+" : ""))
                .alignedRight()
                .printed("CLIENTS", 7);
        field("grants", row -> new Cell.Whole(row.grants()));
        field("grantsPerSecond", row -> new Cell.Fraction(row.grantsPerSecond()))
                .shown("GRANTS", 68, (row, _) -> rate(row.grantsPerSecond()))
                .alignedRight()
                .printed("GRANTS/S", 8);
        duration("waitP50Millis", "WAIT_P50", PatternColumns::hasWaits, PatternSummary::waitP50);
        duration("waitP99Millis", "WAIT_P99", PatternColumns::hasWaits, PatternSummary::waitP99);
        field("releases", row -> new Cell.Whole(row.releases()));
        duration("holdP50Millis", "HOLD_P50", row -> row.releases() > 0, PatternSummary::holdP50);
        duration("holdP99Millis", "HOLD_P99", row -> row.releases() > 0, PatternSummary::holdP99);
        field("longestHoldMillis", row -> row.releases() > 0 ? millis(row.longestHold()) : Cell.NOTHING);
        field("shortestLeaseMillis", row -> leaseCell(row.shortestLease()));
        field("longestLeaseMillis", row -> leaseCell(row.longestLease()))
                .shown("LEASE", 66, (row, _) -> lease(row))
                .alignedRight();
        field("", row -> new Cell.Text(printedLease(row))).printed("LEASE", 5);
        count("expiries", "EXPIRIES", 62, PatternSummary::expiries).printed("EXPIRED", 7);
        count("lateReleases", "LATE", 48, PatternSummary::lateReleases).printed("LATE", 4);
        field("longestOverrunMillis", row -> span(row.longestOverrun()));
        field("overlaps", row -> new Cell.Whole(row.overlaps()));
        field(
                        "verdict",
                        row -> new Cell.Text(
                                row.fit().name().toLowerCase(Locale.ROOT).replace('_', '-')))
                .shown("VERDICT", 186, (row, _) -> verdict(row))
                .sorted(BY_VERDICT)
                .printed("LEASE CHECK", -12);
        field(
                "suggestedLeaseSeconds",
                row -> row.suggestedLeaseSeconds() == 0 ? Cell.NOTHING : new Cell.Whole(row.suggestedLeaseSeconds()));
        addUse(this);
    }

    static void addPattern(Columns<PatternSummary> columns) {
        columns.field("pattern", row -> new Cell.Text(row.pattern().text()))
                .shown("PATTERN", 180, (row, _) -> ALL.name(row.pattern()))
                .cutInMiddle()
                .styled("key-cell")
                .printed("PATTERN", -7);
    }

    static Column<PatternSummary> addUse(Columns<PatternSummary> columns) {
        UseFormatter uses = new UseFormatter();
        Column<PatternSummary> column = columns.field("use", row -> new Cell.Text(UseFormatter.id(row.profile())))
                .shown("USE", 76, (row, _) -> uses.name(row.profile()))
                .withTooltip(row -> uses.explanation(row.profile()))
                .printed("USE", -3);
        columns.field("useSource", row -> Cell.text(UseFormatter.source(row.profile())));
        return column;
    }

    /** Returns whether the keys are left to expire because they are markers or elect a leader. */
    public static boolean expiresByDesign(PatternSummary row) {
        return row.fit() == LeaseFit.LEFT_TO_EXPIRE && row.profile().isMeantToStay();
    }

    /** Returns the text of a key pattern, such as {@code job:*}, escaped for display. */
    public String name(KeyPattern pattern) {
        return pattern.equals(PatternAccounts.OTHERS) ? texts().text("pattern.others") : pattern.shown();
    }

    /**
     * Returns the lease length, or the range of lengths, that clients requested for the keys of this pattern, or an
     * empty string if no grant was seen.
     */
    public static String lease(PatternSummary row) {
        if (row.longestLease() == 0) {
            return "";
        }
        String longest = lease(row.longestLease());
        return hasOneLease(row) ? longest : lease(row.shortestLease()) + "–" + longest;
    }

    private static String printedLease(PatternSummary row) {
        return row.longestLease() == 0
                ? ""
                : TerminalFormats.secondsRange(wholeSeconds(row.shortestLease()), wholeSeconds(row.longestLease()));
    }

    /** Formats a measured lease as the whole seconds that the client has asked for. */
    public static String lease(long nanos) {
        return Formats.duration(Duration.ofSeconds(wholeSeconds(nanos)));
    }

    /** Returns whether all clients ask for the same lease length for the keys of this pattern. */
    public static boolean hasOneLease(PatternSummary row) {
        return wholeSeconds(row.shortestLease()) == wholeSeconds(row.longestLease());
    }

    /**
     * Rounds a lease to seconds. Clients request whole seconds, but a lease whose grant was not observed is measured
     * and so is slightly off.
     */
    private static long wholeSeconds(long leaseNanos) {
        return Math.round(leaseNanos / 1e9);
    }

    String verdict(PatternSummary row) {
        return expiresByDesign(row)
                ? texts().text("verdict.intended")
                : texts().text("verdict." + row.fit(), durationOfVerdict(row));
    }

    /** Returns the duration that a verdict names: the suggested lease, or the hold that forbids a suggestion. */
    public static String durationOfVerdict(PatternSummary row) {
        return row.fit() == LeaseFit.RARELY_NEEDED
                ? Formats.duration(row.longestKnownHold())
                : Formats.duration(Duration.ofSeconds(row.suggestedLeaseSeconds()));
    }

    private Column<PatternSummary> count(String name, String id, double width, ToLongFunction<PatternSummary> count) {
        return field(name, row -> new Cell.Whole(count.applyAsLong(row)))
                .shown(id, width, (row, _) -> count(count.applyAsLong(row)))
                .alignedRight();
    }

    /** Formats a count. Zero is left blank, so that the other numbers stand out. */
    private static String count(long count) {
        return count == 0 ? "" : Formats.count(count);
    }

    private static String rate(double perSecond) {
        return perSecond == 0 ? "" : Formats.rate(perSecond);
    }

    private Column<PatternSummary> duration(
            String name, String id, Predicate<PatternSummary> isKnown, ToLongFunction<PatternSummary> nanos) {
        return field(name, row -> isKnown.test(row) ? millis(nanos.applyAsLong(row)) : Cell.NOTHING)
                .shown(id, 62, (row, _) -> isKnown.test(row) ? Formats.duration(nanos.applyAsLong(row)) : "")
                .alignedRight()
                .printed(id.replace('_', '-'), id.length());
    }

    private static boolean hasWaits(PatternSummary row) {
        return row.grants() > 0 || row.waitP99() > 0;
    }

    private static Cell millis(long nanos) {
        return new Cell.Fraction(nanos / (double) NANOS_PER_MILLI);
    }

    private static Cell leaseCell(long nanos) {
        return span(TimeUnit.SECONDS.toNanos(wholeSeconds(nanos)));
    }

    private static Cell span(long nanos) {
        return nanos == 0 ? Cell.NOTHING : new Cell.Span(nanos);
    }
}
