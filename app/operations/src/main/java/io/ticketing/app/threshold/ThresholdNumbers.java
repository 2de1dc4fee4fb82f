package io.ticketing.app.threshold;

import java.math.BigDecimal;

/** How numbers of a threshold are written. */
final class ThresholdNumbers {
    private ThresholdNumbers() {}

    /** Without an exponent, and without a fraction where there is none. */
    static String text(double number) {
        BigDecimal plain = BigDecimal.valueOf(number).stripTrailingZeros();
        return plain.toPlainString();
    }
}
