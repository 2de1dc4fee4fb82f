package io.ticketing.app.operations.columns;

import io.ticketing.app.operations.analysis.ledger.Balance;
import io.ticketing.app.operations.analysis.ledger.Item;
import io.ticketing.app.operations.analysis.ledger.Tally;
import io.ticketing.app.operations.analysis.usage.KeyProfile;
import io.ticketing.app.operations.output.export.Cell;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.settings.names.KeyUse;
import java.util.Optional;

/** A value of the account that tables show beside its usual or earlier value. */
public enum Figure {
    CONNECTIONS("connections", Unit.AVERAGE),
    REQUESTS("requests", Unit.COUNT),
    FAILURES("failures", Unit.COUNT),
    REFUSED_CONNECTIONS("refusedConnections", Unit.COUNT),
    MEAN_HOLD("meanHoldMillis", Unit.NANOS),
    MEAN_WAIT("meanWaitMillis", Unit.NANOS),
    WAITED("waitedMillis", Unit.NANOS),
    CAUSED("causedWaitMillis", Unit.NANOS),
    EXPIRIES("expiries", Unit.COUNT),
    REFUSED_TRIES("refusedTries", Unit.COUNT);

    private static final double NANOS_PER_MILLI = 1e6;
    private static final int USUAL_FACTOR = 3;

    /** Chance moves the sums of a day or more less than those of minutes. */
    private static final int PERIOD_FACTOR = 2;

    private static final int MIN_CONNECTIONS = 3;
    private static final int MIN_REQUESTS = 30;
    private static final int MIN_MISHAPS = 3;
    private static final double MIN_MEAN_NANOS = 100 * NANOS_PER_MILLI;
    private static final double MIN_TOTAL_NANOS = 5_000 * NANOS_PER_MILLI;

    private enum Unit {
        COUNT,
        AVERAGE,
        NANOS
    }

    private final String field;
    private final Unit unit;

    Figure(String field, Unit unit) {
        this.field = field;
        this.unit = unit;
    }

    String field() {
        return field;
    }

    /** Returns the name of the field that this one is compared with, such as {@code usualRequests}. */
    String field(String prefix) {
        return prefix + Character.toUpperCase(field.charAt(0)) + field.substring(1);
    }

    /** Returns the value, or empty if it is the mean of nothing. */
    public Optional<Double> valueIn(Tally sums) {
        Tally tally = sums.withHands();
        return switch (this) {
            case CONNECTIONS -> Optional.of(tally.perSecond(tally.get(Item.CONNECTION_NANOS)) / 1e9);
            case REQUESTS -> known(tally.requests());
            case FAILURES -> known(tally.failures());
            case REFUSED_CONNECTIONS -> known(tally.get(Item.REFUSED_CONNECTIONS));
            case MEAN_HOLD -> known(tally.meanHoldNanos()).filter(_ -> tally.has(Item.RELEASES));
            case MEAN_WAIT -> known(tally.meanWaitNanos()).filter(_ -> tally.has(Item.GRANTS) || tally.failures() > 0);
            case WAITED -> known(tally.get(Item.WAITED_NANOS));
            case CAUSED -> known(tally.get(Item.CAUSED_NANOS));
            case EXPIRIES -> known(tally.get(Item.EXPIRIES));
            case REFUSED_TRIES -> known(tally.get(Item.REFUSED_TRIES));
        };
    }

    private static Optional<Double> known(long value) {
        return Optional.of((double) value);
    }

    Cell cell(Tally tally) {
        return valueIn(tally).map(this::cellOf).orElse(Cell.NOTHING);
    }

    private Cell cellOf(double value) {
        return switch (unit) {
            case COUNT -> new Cell.Whole(Math.round(value));
            case AVERAGE -> new Cell.Fraction(value);
            case NANOS -> new Cell.Fraction(value / NANOS_PER_MILLI);
        };
    }

    /** Returns the value in the user's language, or a dash if it is the mean of nothing. */
    public String text(Tally tally) {
        return valueIn(tally).map(this::textOf).orElse("-");
    }

    /** Returns whether the value grows with the time that it covers. */
    public boolean isSum() {
        return this != CONNECTIONS && this != MEAN_HOLD && this != MEAN_WAIT;
    }

    /** Returns whether the value is zero or the mean of nothing. */
    public boolean isNil(Tally tally) {
        return valueIn(tally).orElse(0.0) == 0;
    }

    /** Returns the usual value in the user's language, or a question mark if it is unknown. */
    public String usualText(Balance balance) {
        return balance.usual().map(this::text).orElse("?");
    }

    /** Formats a value of this figure. */
    public String textOf(double value) {
        if (value == 0 && unit != Unit.NANOS) {
            return "0";
        }
        return switch (unit) {
            case COUNT -> Formats.count(Math.round(value));
            case AVERAGE -> Formats.decimal(value);
            case NANOS -> Formats.duration(Math.round(value));
        };
    }

    /** Compares the value with the usual one. What is normal for the use of the keys never stands out. */
    Deviation deviation(Balance balance, KeyProfile profile) {
        return deviation(balance, profile, USUAL_FACTOR);
    }

    /** Compares the value with that of the period before, if there is one to compare with. */
    Deviation change(Balance balance) {
        return balance.usual().isEmpty() ? Deviation.NONE : deviation(balance, KeyProfile.UNKNOWN, PERIOD_FACTOR);
    }

    private Deviation deviation(Balance balance, KeyProfile profile, int factor) {
        Optional<Double> usual = comparedWith(balance).flatMap(this::unexpectedIn);
        Optional<Double> recent = unexpectedIn(balance.recent());
        // A client that has only ever failed has no usual values, and must stand out all the same.
        boolean needsUsual = this != FAILURES && this != REFUSED_CONNECTIONS;
        return recent.isEmpty() || (needsUsual && usual.isEmpty()) || isNormal(balance.recent(), profile)
                ? Deviation.NONE
                : compare(recent.get(), usual.orElse(0.0), factor);
    }

    /** A host's row has no use to go by, and its standbys must not make it stand out. */
    private Optional<Double> unexpectedIn(Tally sums) {
        Tally.Unexpected unexpected = sums.withHands().unexpected();
        return valueIn(sums).map(all -> switch (this) {
            case FAILURES -> (double) unexpected.failures();
            case MEAN_WAIT -> (double) unexpected.meanWaitNanos();
            case WAITED -> (double) unexpected.waitedNanos();
            case CONNECTIONS, REQUESTS, REFUSED_CONNECTIONS, MEAN_HOLD, CAUSED, EXPIRIES, REFUSED_TRIES -> all;
        });
    }

    Optional<Tally> comparedWith(Balance balance) {
        return unit == Unit.NANOS ? balance.yardstick() : balance.usual();
    }

    private boolean isNormal(Tally recent, KeyProfile profile) {
        return switch (this) {
            case CONNECTIONS, REQUESTS, REFUSED_CONNECTIONS, REFUSED_TRIES -> false;
            case FAILURES -> profile.isMeantToStay() && recent.get(Item.BUSY) == 0;
            case MEAN_HOLD -> profile.isMeantToStay() || recent.meanHoldNanos() <= profile.declaredHoldNanos();
            case MEAN_WAIT, WAITED, CAUSED -> profile.isMeantToStay();
            case EXPIRIES -> !profile.is(KeyUse.MUTEX);
        };
    }

    private Deviation compare(double recent, double usual, int factor) {
        return switch (this) {
            case CONNECTIONS -> Deviation.ofChange(recent, usual, MIN_CONNECTIONS, factor);
            case REQUESTS -> Deviation.ofChange(recent, usual, MIN_REQUESTS, factor);
            // A host that is refused all day is no better off because that has become usual.
            case REFUSED_CONNECTIONS -> Deviation.ofHarm(recent, 0, MIN_MISHAPS, factor);
            case FAILURES, EXPIRIES -> Deviation.ofHarm(recent, usual, MIN_MISHAPS, factor);
            case MEAN_HOLD, MEAN_WAIT -> Deviation.ofHarm(recent, usual, MIN_MEAN_NANOS, factor);
            case WAITED, CAUSED -> Deviation.ofHarm(recent, usual, MIN_TOTAL_NANOS, factor);
            case REFUSED_TRIES -> Deviation.NONE;
        };
    }
}
