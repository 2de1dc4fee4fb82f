package io.ticketing.app.names;

import io.ticketing.app.words.AppProblem;
import io.ticketing.problem.InvalidValue;
import io.ticketing.protocol.Key;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A row of a {@link NameTable}.
 *
 * @param prefix what the service's keys begin with; empty for none
 * @param addresses the range that its clients come from, such as 10.0.3.0/24; empty for none
 */
public record NameRow(String prefix, String addresses, Service service) {
    private static final int MAX_LENGTH = 2_000;

    /**
     * Reads what somebody typed or saved. Several prefixes or ranges in one field make several rows.
     *
     * @throws InvalidValue saying what to correct
     */
    public static List<NameRow> read(Map<NameField, String> fields) {
        if (fields.values().stream().anyMatch(text -> text.length() > MAX_LENGTH)) {
            throw new InvalidValue(AppProblem.of("names.long", MAX_LENGTH));
        }
        Service service = service(field -> oneLine(fields.getOrDefault(field, "")));
        List<String> prefixes = split(fields.getOrDefault(NameField.PREFIX, ""), "[,;]\\h|\\n")
                .map(NameRow::checkedPrefix)
                .toList();
        List<String> ranges = split(fields.getOrDefault(NameField.ADDRESSES, ""), "[,;\\n]")
                .map(NameRow::checkedRange)
                .toList();
        if (service.name().isEmpty() || (prefixes.isEmpty() && ranges.isEmpty())) {
            throw new InvalidValue(AppProblem.of("names.incomplete"));
        }
        return IntStream.range(0, Math.max(prefixes.size(), ranges.size()))
                .mapToObj(i -> new NameRow(
                        i < prefixes.size() ? prefixes.get(i) : "", i < ranges.size() ? ranges.get(i) : "", service))
                .toList();
    }

    private static Service service(Function<NameField, String> text) {
        Service service = new Service(
                text.apply(NameField.SERVICE),
                text.apply(NameField.TEAM),
                text.apply(NameField.CONTACT),
                text.apply(NameField.RUNBOOK));
        if (!service.runbook().isEmpty() && service.runbookLink().isEmpty()) {
            throw new InvalidValue(AppProblem.of("names.runbook", service.runbook()));
        }
        return service;
    }

    private static Stream<String> split(String text, String separator) {
        return Stream.of(text.split(separator)).map(NameRow::oneLine).filter(part -> !part.isEmpty());
    }

    /** Without what cannot be seen; a dash or "n/a" is how people leave a cell empty. */
    static String oneLine(String text) {
        return text.replaceAll("\\p{Cf}", "")
                .replaceAll("[\\p{Z}\\p{Cc}]+", " ")
                .strip()
                .replaceFirst("(?i)^([-–—]|#?n/a)$", "");
    }

    private static String checkedPrefix(String text) {
        String prefix = text.replaceFirst("\\*+$", "");
        if (Key.problemOf(prefix).isPresent()) {
            throw new InvalidValue(AppProblem.of("names.prefix", text));
        }
        return prefix;
    }

    private static String checkedRange(String text) {
        if (AddressRange.parse(text).isEmpty()) {
            throw new InvalidValue(AppProblem.of("names.range", text));
        }
        return text;
    }
}
