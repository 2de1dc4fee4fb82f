package io.ticketing.app.export;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** How numbers with a fraction are written. */
final class Fractions {
    private static final int DIGITS = 6;

    private Fractions() {}

    /** Without an exponent, with at most six digits behind the point, which is a point in every language. */
    static String text(double number) {
        BigDecimal rounded = BigDecimal.valueOf(number).setScale(DIGITS, RoundingMode.HALF_UP);
        return rounded.signum() == 0 ? "0" : rounded.stripTrailingZeros().toPlainString();
    }
}
