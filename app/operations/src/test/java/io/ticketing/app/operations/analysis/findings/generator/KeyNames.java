package io.ticketing.app.operations.analysis.findings.generator;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Invents key names as different teams would. No two patterns or single keys of a run begin with the same word. */
public final class KeyNames {
    private static final List<String> TOPICS = List.of(
            "order",
            "cart",
            "user",
            "session",
            "invoice",
            "shard",
            "upload",
            "partition",
            "tenant",
            "stock",
            "payment",
            "report",
            "mail",
            "device",
            "Ledger",
            "s3sync",
            "oauth2",
            "주문",
            "заказ",
            "größe",
            "予約",
            "🎫");
    private static final List<String> PARTS =
            List.of("profile", "export", "settle", "eu", "sync", "lock", "v2", "write", "rebuild", "résumé", "결제");
    private static final List<String> SEPARATORS = List.of(":", ":", ":", "/", "/", "-", ".", "_", "::", "|", "#");
    private static final List<String> SYLLABLES =
            List.of("an", "be", "chi", "do", "el", "fa", "gus", "ha", "ir", "jo", "ka", "lu", "mi", "nor", "pe", "ri");

    private final Dice dice;
    private final List<String> unused = new ArrayList<>(TOPICS);

    KeyNames(Dice dice) {
        this.dice = dice;
    }

    /** Returns a key without an id, such as {@code report:export}. */
    public String single() {
        return topic() + dice.oneOf(SEPARATORS) + dice.oneOf(PARTS);
    }

    /** Returns a family of keys, with a different key for each number from 0 on. */
    public IntFunction<String> pattern() {
        String separator = dice.oneOf(SEPARATORS);
        String prefix = topic() + separator + (dice.chance(0.3) ? dice.oneOf(PARTS) + separator : "");
        String suffix = dice.chance(0.3) ? separator + dice.oneOf(PARTS) : "";
        IntFunction<String> ids = ids();
        return number -> prefix + ids.apply(number) + suffix;
    }

    /** Returns one key, with or without an id. */
    public String any() {
        return dice.chance(0.5) ? single() : pattern().apply(dice.count(0, 5_000));
    }

    /** Returns a supplier that picks at random among {@code count} keys of a new pattern. */
    Supplier<String> among(int count) {
        IntFunction<String> pattern = pattern();
        return () -> pattern.apply(dice.count(0, count - 1));
    }

    /** Returns a supplier of keys of a new pattern that never repeats a key. */
    Supplier<String> fresh() {
        IntFunction<String> pattern = pattern();
        AtomicInteger next = new AtomicInteger();
        return () -> pattern.apply(next.getAndIncrement());
    }

    private String topic() {
        return unused.remove(dice.count(0, unused.size() - 1));
    }

    private IntFunction<String> ids() {
        long salt = dice.bits();
        int first = (int) dice.scale(1, 10_000_000);
        int hexDigits = dice.oneOf(8, 12, 16);
        return dice.oneOf(List.<IntFunction<String>>of(
                number -> Integer.toString(first + number),
                number -> String.format(Locale.ROOT, "%05d", number),
                number -> "sku" + (first + number),
                number -> new UUID(mixed(salt, number), mixed(~salt, number)).toString(),
                number -> HexFormat.of().toHexDigits(mixed(salt, number), hexDigits),
                KeyNames::word,
                number ->
                        word(number) + "." + word(number * 7 % 200) + "@example." + (number % 3 == 0 ? "org" : "com")));
    }

    private static long mixed(long salt, int number) {
        return new SplittableRandom(salt + number).nextLong();
    }

    private static String word(int number) {
        StringBuilder word = new StringBuilder();
        for (int rest = number + SYLLABLES.size(); rest > 0; rest /= SYLLABLES.size()) {
            word.append(SYLLABLES.get(rest % SYLLABLES.size()));
        }
        return word.toString();
    }
}
