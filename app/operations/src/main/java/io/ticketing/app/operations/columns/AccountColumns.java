package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.analysis.account.ClientBalance;
import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.statistics.pattern.PatternSummary;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.output.export.Cell;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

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
    private final Predicate<R> areHoldsJudged;
    private final List<Figure> figures = new ArrayList<>();

    private AccountColumns(
            Function<R, String> name,
            Function<R, Balance> balance,
            Function<R, KeyProfile> profile,
            Predicate<R> areHoldsJudged) {
        this.areHoldsJudged = areHoldsJudged;
        this.name = name;
        this.balance = balance;
        this.profile = profile;
    }

    private static AccountColumns<PatternSummary> byPattern() {
        AccountColumns<PatternSummary> columns = new AccountColumns<>(
                row -> row.pattern().text(), PatternSummary::balance, PatternSummary::profile, _ -> true);
        PatternColumns.addPattern(columns);
        PatternColumns.addUse(columns).essential();
        columns.shown("VERDICT", 160, (row, _) -> PatternColumns.ALL.verdict(row))
                .sorted(PatternColumns.BY_VERDICT)
                .essential();
        columns.add(Figure.REQUESTS, "REQUESTS").essential();
        columns.add(Figure.FAILURES, "FAILURES").essential();
        columns.add(Figure.MEAN_HOLD, "MEAN-HOLD").essential();
        columns.add(Figure.MEAN_WAIT, "MEAN-WAIT");
        columns.add(Figure.WAITED, "WAITED");
        columns.addOffScreen(Figure.CAUSED, "CAUSED");
        columns.add(Figure.EXPIRIES, "EXPIRED");
        columns.add(Figure.REFUSED_TRIES, "").optional();
        columns.addSummary();
        return columns;
    }

    private static AccountColumns<ClientBalance> byClient() {
        AccountColumns<ClientBalance> columns = new AccountColumns<>(
                ClientBalance::host, ClientBalance::balance, _ -> KeyProfile.UNKNOWN, AccountColumns::isInTheWay);
        columns.field("address", row -> Cell.textOrBlank(row.host()))
                .shown(
                        "address",
                        200,
                        (row, _) -> row.host().isEmpty() ? columns.texts().text("client.unknown") : row.host())
                .cutInMiddle()
                .essential()
                .printed("CLIENT", -6);
        // A row does not know the findings, so the console fills this column.
        columns.shown("FINDING", 130, (_, _) -> "").essential().cutAtEnd();
        columns.addOffScreen(Figure.CONNECTIONS, "CONNECTIONS");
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

    /** The mean hold of a host changes with the mix of its work, so it stands out only if others have waited for it. */
    private static boolean isInTheWay(ClientBalance row) {
        return row.balance().recent().get(Item.CAUSED_NANOS) >= TimeUnit.SECONDS.toNanos(1);
    }

    /** Adds a figure and its usual value. With an empty heading, the terminal's table leaves them out. */
    private Column<R> add(Figure figure, String heading) {
        return addOffScreen(figure, heading)
                .shown(figure.name(), 96, (row, _) -> inOneLine(figure, row))
                .alignedRight()
                .withTooltip(row -> explanation(figure, balance(row)));
    }

    /** Adds a figure that only exports and the terminal have. */
    private Column<R> addOffScreen(Figure figure, String heading) {
        figures.add(figure);
        Column<R> column = field(figure.field(), row -> figure.cell(balance(row).recent()))
                .shown("", 0, (row, _) -> inOneLine(figure, row))
                .printed(heading, heading.length());
        field(
                figure.field("usual"),
                row -> balance(row).usual().map(figure::cell).orElse(Cell.NOTHING));
        return column;
    }

    private String explanation(Figure figure, Balance of) {
        String meaning = texts().text("figure." + figure);
        return of.usual().isPresent()
                ? texts().text("usual.known", figure.usualText(of), meaning)
                : figure.comparedWith(of)
                        .map(ofKeys -> texts().text("usual.borrowed", figure.text(ofKeys), meaning))
                        .orElseGet(() -> texts().text("usual.unknown", meaning));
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

    /** Returns the figures that the screen shows. The name of each is the id of its column. */
    public List<Figure> figures() {
        return figures.stream()
                .filter(figure ->
                        onScreen().stream().anyMatch(column -> column.id().equals(figure.name())))
                .toList();
    }

    public Balance balance(R row) {
        return balance.apply(row);
    }

    public Deviation deviation(Figure figure, R row) {
        return figure == Figure.MEAN_HOLD && !areHoldsJudged.test(row)
                ? Deviation.NONE
                : figure.deviation(balance(row), profile.apply(row));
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
