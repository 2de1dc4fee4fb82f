package io.ticketing.app.operations.analysis.alarms;

import java.time.Duration;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** One token in the syntax of a threshold. */
enum SyntaxPart {
    ABOVE(">", ExpectedInput.ABOVE, _ -> true),
    COUNT("\\d{1,7}", ExpectedInput.COUNT, _ -> true),
    NUMBER(
            "\\d{1,2}([.,]\\d{1,6})?(?=\\s*%)|\\d{1,7}([.,]\\d{1,6})?(?!\\s*%|[\\d.,])",
            ExpectedInput.NUMBER, SyntaxPart::hasNoThousands),
    RATE_UNIT("%|/s", ExpectedInput.RATE_UNIT, _ -> true),
    PER("/", ExpectedInput.PER, _ -> true),
    WAIT(SyntaxPart.DURATION, ExpectedInput.WAIT, SyntaxPart::isWait),
    WINDOW(SyntaxPart.DURATION + "|\\p{L}+", ExpectedInput.WINDOW, SyntaxPart::isWindow),
    OVER("(over" + SyntaxPart.DURATION + ")?", ExpectedInput.OVER, SyntaxPart::isOver);

    /** Matches only the extent of a duration. {@link ThresholdDurations} checks whether it is valid. */
    private static final String DURATION = "(\\h*[\\d.,]+\\h*\\p{L}+){1,5}";

    private static final long MAX_WAIT_NANOS = ThresholdDurations.nanos("24h");
    private static final long MIN_WINDOW_NANOS = ThresholdDurations.nanos("1s");
    private static final long MAX_WINDOW_NANOS = ThresholdDurations.nanos("1h");

    private final Pattern pattern;
    private final ExpectedInput expected;

    @SuppressWarnings("ImmutableEnumChecker") // The predicates are stateless.
    private final Predicate<String> inRange;

    SyntaxPart(String pattern, ExpectedInput expected, Predicate<String> inRange) {
        this.pattern = Pattern.compile(pattern);
        this.expected = expected;
        this.inRange = inRange;
    }

    Pattern pattern() {
        return pattern;
    }

    /** Returns what to report as expected if this token is missing or invalid. */
    ExpectedInput expected() {
        return expected;
    }

    boolean allows(String text) {
        return inRange.test(text);
    }

    /** Returns false for a number such as 1,000, which means a thousand in some languages and one in others. */
    private static boolean hasNoThousands(String text) {
        return !text.matches("[1-9]\\d{0,2},\\d{3}");
    }

    private static boolean isWait(String text) {
        return ThresholdDurations.read(text)
                .filter(wait -> wait.toNanos() <= MAX_WAIT_NANOS)
                .isPresent();
    }

    private static boolean isWindow(String text) {
        return ThresholdDurations.read(text)
                .map(Duration::toNanos)
                .filter(nanos -> nanos >= MIN_WINDOW_NANOS && nanos <= MAX_WINDOW_NANOS)
                .isPresent();
    }

    private static boolean isOver(String text) {
        return text.isEmpty() || isWindow(overText(text));
    }

    /** Returns the duration that follows the word "over". */
    static String overText(String text) {
        return text.substring("over".length()).strip();
    }
}
