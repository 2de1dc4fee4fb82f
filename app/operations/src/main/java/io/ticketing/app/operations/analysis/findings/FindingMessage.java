package io.ticketing.app.operations.analysis.findings;

import io.ticketing.app.operations.analysis.alarms.Alarm;
import io.ticketing.app.operations.analysis.client.Client;
import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.platform.words.Texts;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A message that {@link FindingFormatter} formats in the current language when it is shown. Instances are immutable.
 *
 * @param name the name of the message template in this package's translation files
 * @param arguments the message arguments: keys, key patterns, clients, lists of those, numbers, problems, alarms, and the
 *     records nested in this type
 */
public record FindingMessage(String name, List<Object> arguments) {
    /** The advice of a finding that has ended, outside an open incident and within one. */
    public static final FindingMessage NO_ACTION = of("ended.advice");

    public static final FindingMessage STILL_OPEN = of("ended.advice.open");

    /** The advice of a cause whose end only its incident tells. */
    public static final FindingMessage ENDED = of("ended.advice.incident");

    private static final Texts TEXTS = Texts.forPackageOf(FindingMessage.class);

    /** A message argument that is formatted as a duration. */
    public record Span(long nanos) {}

    /** A message argument that is formatted as the age of a finding's hold. */
    public record Age(long nanos) {}

    /** A message argument that is formatted as a percentage. The whole is 1. */
    public record Share(double value) {}

    /** A message argument that is formatted as a time of day. The instant is from the local monotonic clock. */
    public record Time(long nanos) {}

    /** A message argument that is formatted as the highest value that the alarm has measured, with its unit. */
    public record Worst(Alarm alarm) {}

    /** A message argument that is formatted as the first few of {@code count} things. */
    public record FirstOf(List<?> first, int count) {}

    public static FindingMessage of(String name, Object... arguments) {
        return new FindingMessage(name, List.of(arguments));
    }

    /** Returns the form of this message for a finding that has ended, if it has one. It may be empty text. */
    public Optional<FindingMessage> inThePast() {
        return Optional.of(new FindingMessage(name + ".past", arguments)).filter(past -> TEXTS.has(past.name()));
    }

    /** Returns this message about trouble that goes on, or else its form for the past. */
    public FindingMessage inTense(boolean goesOn) {
        return goesOn ? this : inThePast().orElse(this);
    }

    /** Returns whether this sentence says what ended the trouble, or gives the reason of a force release. */
    boolean isEnding() {
        return name.startsWith("ending.") || name.equals("reason");
    }

    public FindingMessage withAge(long nanos) {
        return new FindingMessage(
                name,
                arguments.stream()
                        .map(part -> part instanceof Age ? new Age(nanos) : part)
                        .toList());
    }

    public static Share share(double share) {
        return new Share(share);
    }

    public static Span span(long nanos) {
        return new Span(nanos);
    }

    public static Time time(long nanos) {
        return new Time(nanos);
    }

    /** Returns one client for each host, because a sentence names only hosts. */
    public static List<ClientSnapshot> hosts(List<Client> clients) {
        Map<String, ClientSnapshot> byHost = new LinkedHashMap<>();
        clients.forEach(client -> byHost.putIfAbsent(client.host(), client.snapshot()));
        return List.copyOf(byHost.values());
    }
}
