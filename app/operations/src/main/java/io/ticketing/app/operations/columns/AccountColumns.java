package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.analysis.account.Balance;
import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.account.Item;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.output.export.Cell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The columns of the account by pattern and by client, in the console, in an export and in the output of {@code keys --by}.
 *
 * @param <R> the type of a row
 */
public final class AccountColumns<R> extends Columns<R> {
    public static final AccountColumns<PatternSummary> BY_PATTERN = byPattern();
    public static final AccountColumns<ClientBalance> BY_CLIENT = byClient();

    private final Function<R, String> name;
    private final Function<R, Balance> balance;
    private final Function<R, KeyProfile> profile;
    private final List<Figure> figures = new ArrayList<>();

    private AccountColumns(Function<R, String> name, Function<R, Balance> balance, Function<R, KeyProfile> profile) {
        this.name = name;
        this.balance = balance;
        this.profile = profile;
    }

    private static AccountColumns<PatternSummary> byPattern() {
        AccountColumns<PatternSummary> columns =
                new AccountColumns<>(row -> row.pattern().text(), PatternSummary::balance, PatternSummary::profile);
        PatternColumns.addPattern(columns);
        PatternColumns.addUse(columns).essential();
        columns.add(Figure.REQUESTS, "REQUESTS").essential();
        columns.add(Figure.FAILURES, "FAILURES").essential();
        columns.add(Figure.MEAN_HOLD, "MEAN-HOLD").essential();
        columns.add(Figure.MEAN_WAIT, "MEAN-WAIT").essential();
        columns.add(Figure.WAITED, "WAITED").optional();
        columns.add(Figure.CAUSED, "CAUSED");
        columns.add(Figure.EXPIRIES, "EXPIRED");
        columns.add(Figure.REFUSED_TRIES, "").optional();
        columns.addSummary();
        return columns;
    }

    private static AccountColumns<ClientBalance> byClient() {
        AccountColumns<ClientBalance> columns =
                new AccountColumns<>(ClientBalance::host, ClientBalance::balance, _ -> KeyProfile.UNKNOWN);
        columns.field("address", row -> Cell.textOrBlank(row.host()))
                .shown(
                        "address",
                        200,
                        (row, _) -> row.host().isEmpty() ? columns.texts().text("client.unknown") : row.host())
                .cutInMiddle()
                .essential()
                .styled("subject-cell")
                .printed("CLIENT", -6);
        columns.add(Figure.CONNECTIONS, "CONNECTIONS");
        columns.add(Figure.REFUSED_CONNECTIONS, "REFUSED").essential();
        columns.add(Figure.REQUESTS, "REQUESTS").essential();
        columns.add(Figure.FAILURES, "FAILURES").essential();
        columns.add(Figure.MEAN_HOLD, "MEAN-HOLD").essential();
        columns.add(Figure.WAITED, "WAITED").essential();
        columns.add(Figure.CAUSED, "CAUSED").essential();
        columns.add(Figure.EXPIRIES, "").optional();
        columns.add(Figure.REFUSED_TRIES, "").optional();
        columns.addSummary();
        return columns;
    }

    /** Adds a figure and its usual value. With an empty heading, the terminal's table leaves them out. */
    private Column<R> add(Figure figure, String heading) {
        figures.add(figure);
        Column<R> column = field(figure.field(), row -> figure.cell(balance(row).recent()))
                .shown(figure.name(), 108, (row, _) -> inOneLine(figure, row))
                .alignedRight()
                .withTooltip(_ -> texts().text("figure." + figure))
                .printed(heading, heading.length());
        field(figure.usualField(), row -> balance(row).usual().map(figure::cell).orElse(Cell.NOTHING));
        return column;
    }

    private void addSummary() {
        field("observedMillis", row -> new Cell.Span(balance(row).recent().get(Item.OBSERVED_NANOS)));
        field(
                "unusual",
                row -> new Cell.Texts(figures.stream()
                        .filter(figure -> deviation(figure, row) != Deviation.NONE)
                        .map(Figure::field)
                        .toList()));
    }

    private String inOneLine(Figure figure, R row) {
        String mark = deviation(figure, row) == Deviation.NONE ? "" : "! ";
        return mark + figure.text(balance(row).recent()) + " (" + figure.usualText(balance(row)) + ")";
    }

    /** Returns the figures of this table. The name of each is the id of its column. */
    public List<Figure> figures() {
        return List.copyOf(figures);
    }

    public Balance balance(R row) {
        return balance.apply(row);
    }

    public Deviation deviation(Figure figure, R row) {
        return figure.deviation(balance(row), profile.apply(row));
    }

    /** Orders the rows that are worse than usual first, then those that caused the most waiting, and the rest by name. */
    public Comparator<R> worstFirst() {
        return Comparator.comparing(this::isWorse)
                .thenComparingLong(this::causedSeconds)
                .reversed()
                .thenComparing(name);
    }

    private boolean isWorse(R row) {
        return figures.stream().anyMatch(figure -> deviation(figure, row) == Deviation.WORSE);
    }

    /** Whole seconds keep calm rows from swapping places all the time. */
    private long causedSeconds(R row) {
        return profile.apply(row).isMeantToStay()
                ? 0
                : TimeUnit.NANOSECONDS.toSeconds(balance(row).recent().get(Item.CAUSED_NANOS));
    }
}
