package io.ticketing.app.operations.output.export;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats decimal numbers for exported files. */
final class DecimalFormatter {
    private static final int DIGITS = 6;

    private DecimalFormatter() {}

    /**
     * Formats a number without an exponent and with at most six decimal places. The decimal separator is a point in
     * every locale.
     */
    static String text(double number) {
        BigDecimal rounded = BigDecimal.valueOf(number).setScale(DIGITS, RoundingMode.HALF_UP);
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }
}
