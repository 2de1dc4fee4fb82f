package io.ticketing.app.operations.analysis.findings;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The summary of a finding, divided by how urgently it must be read. With its cost and the
 * {@linkplain FindingFormatter#ending ending}, the three texts tell all of it. Instances are immutable.
 *
 * @param lead a sentence that says what is wrong and, as far as that is known, who causes it
 * @param caveats the sentences that must be read before the advice is followed; may be empty
 * @param rest the other sentences; may be empty
 */
public record Brief(LinkedText lead, LinkedText caveats, LinkedText rest) {
    /** The names of the sentences that say who or what causes the trouble, where the first sentence does not. */
    private static final Pattern CULPRIT = Pattern.compile(
            "(deadlock|cycles|leak|overrun|capacity|starvation)\\.host.*"
                    + "|unreleased\\.(crashes|mixed|holders)|refused\\.from.*|slowdown\\.(new|replaced)|degraded\\.(holder|key|culprit)");

    /** The names of the sentences that only give figures and history. Any other may be a reason not to act. */
    private static final Pattern BACKGROUND =
            Pattern.compile("(impact|recurring|hanging\\.usual|orphan\\.lease)(\\..*)?");

    /** The further sentences of these kinds say how sure the finding is, or what is at stake. */
    private static final Set<FindingKind> WITH_CAVEATS = Set.of(
            FindingKind.DEADLOCK,
            FindingKind.RESTART,
            FindingKind.STALLED,
            FindingKind.SLOW_DISK,
            FindingKind.NO_LEADER,
            FindingKind.NODE_DOWN,
            FindingKind.UNREACHABLE);

    /**
     * Divides the summary of a finding.
     *
     * @param whole formats a message, with the names from {@code links}
     * @param clause does the same for a message that continues a sentence
     */
    static Brief of(
            Finding finding,
            LinkedText.Builder links,
            Function<FindingMessage, String> whole,
            Function<FindingMessage, String> clause) {
        List<FindingMessage> others = new ArrayList<>(finding.summary());
        String[] first = whole.apply(others.removeFirst()).split("(?<=\\.) ", 2);
        others.removeIf(FindingMessage::isEnding);
        // Each reason for refused connections has its own hosts.
        Optional<FindingMessage> culprit = others.stream()
                .limit(finding.kind() == FindingKind.REFUSED_CONNECTIONS ? 1 : others.size())
                .filter(message -> CULPRIT.matcher(message.name()).matches())
                .findFirst();
        culprit.ifPresent(others::remove);
        String lead = culprit.map(message -> first[0].replaceFirst("\\.$", "; ") + clause.apply(message))
                .orElse(first[0]);

        // A share or a mean says nothing without its period.
        Predicate<FindingMessage> isPeriod = message ->
                finding.kind() == FindingKind.DEGRADED && message.name().startsWith("period");
        String period = join(others.stream().filter(isPeriod).map(whole).toList());
        others.removeIf(isPeriod);

        boolean hasCaveats = finding.nextStep() instanceof NextStep.Release || WITH_CAVEATS.contains(finding.kind());
        List<String> caveats = new ArrayList<>();
        List<String> rest = new ArrayList<>();
        if (first.length > 1) {
            (hasCaveats ? caveats : rest).add(first[1]);
        }
        for (FindingMessage message : others) {
            boolean isCaveat = hasCaveats && !BACKGROUND.matcher(message.name()).matches();
            (isCaveat ? caveats : rest).add(whole.apply(message));
        }
        return new Brief(links.build(join(List.of(lead, period))), links.build(join(caveats)), links.build(join(rest)));
    }

    private static String join(List<String> sentences) {
        return sentences.stream().filter(sentence -> !sentence.isEmpty()).collect(Collectors.joining(" "));
    }
}
