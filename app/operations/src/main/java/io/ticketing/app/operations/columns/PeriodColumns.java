package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.periods.PeriodReport;
import io.ticketing.app.operations.analysis.periods.PeriodRow;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.state.keys.KeyPattern;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The columns of a day, a week or a month by pattern and by client, in the console, in an export and in the output of {@code keys --by}. */
public final class PeriodColumns extends Columns<PeriodRow> {
    public static final PeriodColumns BY_PATTERN = new PeriodColumns(true);
    public static final PeriodColumns BY_CLIENT = new PeriodColumns(false);

    /** Sums are not alike if one covers this much more time than the other. */
    private static final double UNLIKE_FACTOR = 1.1;

    private final boolean isByPattern;
    private final List<Figure> figures = new ArrayList<>();

    private PeriodColumns(boolean isByPattern) {
        this.isByPattern = isByPattern;
        if (isByPattern) {
            field("pattern", row -> new Cell.Text(row.name()))
                    .shown("PATTERN", 180, (row, _) -> name(row))
                    .cutInMiddle()
                    .styled("key-cell")
                    .printed("PATTERN", -7);
        } else {
            field("address", row -> Cell.textOrBlank(row.name()))
                    .shown("address", 200, (row, _) -> name(row))
                    .cutInMiddle()
                    .printed("CLIENT", -6);
        }
        add(Figure.REQUESTS, "REQUESTS").essential();
        add(Figure.FAILURES, "FAILURES").essential();
        add(Figure.MEAN_HOLD, "MEAN-HOLD").essential();
        add(Figure.MEAN_WAIT, "MEAN-WAIT").essential();
        add(Figure.WAITED, "WAITED");
        add(Figure.CAUSED, isByPattern ? "" : "CAUSED");
        add(Figure.EXPIRIES, isByPattern ? "EXPIRED" : "").optional();
        add(Figure.REFUSED_TRIES, "").optional();
        field("observedMillis", row -> observed(row.recent()));
        field(
                "previousObservedMillis",
                row -> row.before().map(PeriodColumns::observed).orElse(new Cell.Span(0)));
        field(
                "changed",
                row -> new Cell.Texts(figures.stream()
                        .filter(figure -> change(figure, row) != Deviation.NONE)
                        .map(Figure::field)
                        .toList()));
        field("partial", row -> new Cell.Flag(row.isPartial()));
    }

    private static Cell observed(Tally sums) {
        return new Cell.Span(sums.get(Item.OBSERVED_NANOS));
    }

    private Column<PeriodRow> add(Figure figure, String heading) {
        figures.add(figure);
        Column<PeriodRow> column = field(figure.field(), row -> figure.cell(row.recent()))
                .shown(figure.name(), 96, (row, _) -> inOneLine(figure, row))
                .alignedRight()
                .printed(heading, heading.length())
                .withTooltip(_ -> texts().text("figure." + figure));
        field(figure.field("previous"), row -> row.before().map(figure::cell).orElse(Cell.NOTHING));
        return column;
    }

    /** Returns the row's pattern or host, escaped for display. */
    public String name(PeriodRow row) {
        if (isByPattern) {
            return PatternColumns.ALL.name(new KeyPattern(row.name()));
        }
        return row.isOthers()
                ? texts().text("client.others")
                : row.name().isEmpty() ? texts().text("client.unknown") : KeyText.escaped(row.name());
    }

    /** Returns the figures. The name of each is the id of its column. */
    public List<Figure> figures() {
        return Collections.unmodifiableList(figures);
    }

    private String inOneLine(Figure figure, PeriodRow row) {
        return (change(figure, row) == Deviation.NONE ? "" : "! ") + recentText(figure, row) + " ("
                + beforeText(figure, row).orElse("?") + ")";
    }

    public String recentText(Figure figure, PeriodRow row) {
        return text(figure, row, row.recent());
    }

    /** Returns the value of the period before, if that was observed. A sum over another length of time says so. */
    public Optional<String> beforeText(Figure figure, PeriodRow row) {
        return row.before().map(before -> {
            long nanos = before.get(Item.OBSERVED_NANOS);
            long recentNanos = row.recent().get(Item.OBSERVED_NANOS);
            boolean isUnlike = Math.max(nanos, recentNanos) > UNLIKE_FACTOR * Math.min(nanos, recentNanos);
            return figure.isSum() && isUnlike && !figure.isNil(before)
                    ? texts().text("period.within", text(figure, row, before), Formats.duration(nanos))
                    : text(figure, row, before);
        });
    }

    private static String text(Figure figure, PeriodRow row, Tally sums) {
        boolean mayLack = row.isPartial() && figure.isSum() && (figure == Figure.REQUESTS || !figure.isNil(sums));
        return (mayLack ? "≥" : "") + figure.text(sums);
    }

    /** Compares a figure with that of the period before. Which rows are among the others changes, so their sum never stands out. */
    public Deviation change(Figure figure, PeriodRow row) {
        return !row.isOthers() && canCompare(figure, row) ? figure.change(row.balance()) : Deviation.NONE;
    }

    /** A row may lack requests that had no room. A new row, such as a new pod's, has not got worse unless it fails. */
    private static boolean canCompare(Figure figure, PeriodRow row) {
        return figure == Figure.REQUESTS
                ? !row.isPartial()
                : figure == Figure.FAILURES
                        || row.before().filter(sums -> sums.requests() > 0).isPresent();
    }

    /**
     * Returns the rows of this table: first those that have got worse, and then by the time that they have lost and by their
     * requests. The others' sum is last. A month can have 24,000 hosts, so do not call this on the JavaFX thread.
     */
    public List<PeriodRow> worstFirst(PeriodReport report) {
        return (isByPattern ? report.patterns() : report.clients())
                .stream()
                        .map(this::rankOf)
                        .sorted(Rank.WORST_FIRST)
                        .map(Rank::row)
                        .toList();
    }

    private record Rank(PeriodRow row, boolean isWorse, long lostSeconds, long requests) {
        static final Comparator<Rank> WORST_FIRST = Comparator.<Rank, Boolean>comparing(
                        rank -> rank.row().isOthers())
                .thenComparing(Comparator.comparing(Rank::isWorse)
                        .thenComparingLong(Rank::lostSeconds)
                        .thenComparingLong(Rank::requests)
                        .reversed())
                .thenComparing(rank -> rank.row().name());
    }

    private Rank rankOf(PeriodRow row) {
        return new Rank(
                row,
                figures.stream().anyMatch(figure -> change(figure, row) == Deviation.WORSE),
                TimeUnit.NANOSECONDS.toSeconds(row.recent().unexpected().lostNanos()),
                row.recent().requests());
    }
}
