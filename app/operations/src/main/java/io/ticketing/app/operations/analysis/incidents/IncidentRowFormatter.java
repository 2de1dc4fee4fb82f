package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord.State;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.platform.words.Formats;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.OperatorText;
import io.ticketing.protocol.KeyText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats the rows of an {@link IncidentList} in the current language, for the window and the terminal alike. Users' text is
 * escaped, and what is unknown is an empty string. This class is thread-safe.
 */
public final class IncidentRowFormatter {
    private static final long SAME_MOMENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** A latest time must be rounded up. */
    private static final long HALF_MINUTE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Texts texts = Texts.forPackageOf(IncidentRowFormatter.class);
    private final NameLookup names;
    private final ClockMapping now;

    /**
     * Creates a formatter.
     *
     * @param names the reader's table, which comes before the monitor's names
     * @param now converts instants to times of day
     */
    public IncidentRowFormatter(NameLookup names, ClockMapping now) {
        this.names = names;
        this.now = now;
    }

    /** Returns one word, such as "open". */
    public String state(IncidentRecord incident) {
        State state = incident.state();
        return texts.text(incident.isMended() ? "state.mended" : "state." + state);
    }

    public String began(IncidentRecord incident) {
        return findings(incident).time(incident.sinceNanos(), incident.isSinceEstimated());
    }

    /** Returns when the trouble was last seen, up to which the figures count. */
    public String last(IncidentRecord incident) {
        return findings(incident).time(incident.lastNanos(), incident.isLastEstimated());
    }

    /** Returns how long the trouble has lasted. The quiet minutes before the end of its page do not count. */
    public long lastedNanos(IncidentRecord incident) {
        return Math.max(0, incident.lastNanos() - incident.sinceNanos());
    }

    /** Formats {@link #lastedNanos}, as a lower bound if the end is unknown. */
    public String duration(IncidentRecord incident) {
        long nanos = lastedNanos(incident);
        if (incident.state() == State.UNKNOWN) {
            return texts.text("row.at.least", Formats.duration(nanos));
        }
        return incident.isSinceEstimated() || incident.isLastEstimated()
                ? Formats.roughDuration(nanos)
                : Formats.duration(nanos);
    }

    /** Returns the pattern, or a word for the service itself. */
    public String subject(IncidentRecord incident) {
        return incident.subject().isEmpty() ? texts.text("row.service") : KeyText.escaped(incident.subject());
    }

    /** Returns the title of the leading cause, such as "Hanging holder", and counts the others. */
    public String title(IncidentRecord incident) {
        return andMore(
                findings(incident).title(IncidentFindings.recorded(incident)),
                Math.max(0, incident.causes().size() - 1));
    }

    /** Returns the title of force releases that have ended no trouble. */
    public String releaseTitle() {
        return texts.text("row.release");
    }

    /** Returns one sentence that says what is or was wrong, and who caused it. */
    public String cause(IncidentRecord incident) {
        return findings(incident)
                .lead(incident.cause()
                        .filter(_ -> incident.goesOn())
                        .orElseGet(() -> IncidentFindings.recorded(incident)));
    }

    /**
     * One cause of an incident in words.
     *
     * @param cost empty for the only cause, of which the incident's totals tell
     * @param outcome how it ended, and who released its keys
     */
    public record Cause(
            Finding finding, String title, String period, LinkedText lead, String cost, List<String> outcome) {}

    /** Returns the causes, the oldest first. Each release stands with the last cause of its key that began before it. */
    public List<Cause> causes(IncidentList.Row row) {
        IncidentRecord incident = row.incident();
        FindingFormatter words = findings(incident);
        List<Cause> all = new ArrayList<>();
        for (Finding known : incident.causes()) {
            // Sums show harm for some seconds after its last request.
            long endNanos = Math.min(known.lastNanos(incident.lastNanos()), incident.lastNanos());
            Finding cause =
                    incident.goesOn() ? known : known.endedAt(Math.max(known.sinceNanos(), endNanos), known.advice());
            List<ExplainedRelease> releases = row.releases().stream()
                    .filter(release -> causeOf(release, incident).equals(Optional.of(known)))
                    .toList();
            String ending = FindingFormatter.hasOtherEnding(cause, releases) ? words.ending(cause) : "";
            all.add(new Cause(
                    cause,
                    words.title(cause),
                    words.period(cause),
                    words.brief(cause).lead(),
                    incident.causes().size() == 1 ? "" : words.cost(cause.cost(), cause.goesOn()),
                    Stream.concat(
                                    releaseSentences(releases, nanos -> sameMoment(cause, nanos)).stream(),
                                    Stream.of(ending).filter(text -> !text.isEmpty()))
                            .toList()));
        }
        return all;
    }

    /** The journal dates a release by its explanation, which differs from its event by some milliseconds. */
    private static long sameMoment(Finding cause, long releasedNanos) {
        long endNanos = cause.lastNanos(releasedNanos);
        return Math.abs(endNanos - releasedNanos) < SAME_MOMENT_NANOS ? endNanos : releasedNanos;
    }

    /** A finding about a holder that went on after a release begins with that release, and was not ended by it. */
    private static Optional<Finding> causeOf(ExplainedRelease release, IncidentRecord incident) {
        return incident.causes().reversed().stream()
                .filter(cause ->
                        cause.sinceNanos() + SAME_MOMENT_NANOS < release.atNanos() && cause.concerns(release.key()))
                .findFirst();
    }

    /** Returns the sentences about the failures and the releases that belong to none of the causes. */
    public List<String> besideCauses(IncidentList.Row row) {
        IncidentRecord incident = row.incident();
        List<String> sentences = new ArrayList<>();
        long others = incident.cost().failed()
                - incident.causes().stream()
                        .mapToLong(cause -> cause.cost().failed())
                        .sum();
        if (incident.causes().size() > 1 && others > 0) {
            sentences.add(texts.text("total.others", others));
        } else if (incident.causes().size() > 1 && others < 0) {
            sentences.add(texts.text("total.shared"));
        }
        sentences.addAll(releaseSentences(row.releases().stream()
                .filter(release -> causeOf(release, incident).isEmpty())
                .toList()));
        return sentences;
    }

    /** Says what the incident has cost and in which time, or returns an empty string if it is known to have cost nothing. */
    public String total(IncidentRecord incident) {
        String cost = findings(incident).cost(incident.cost(), incident.goesOn());
        String unobserved = Formats.duration(incident.unobservedNanos());
        boolean isWhole = incident.unobservedNanos() < SAME_MOMENT_NANOS;
        if (cost.isEmpty()) {
            return isWhole ? "" : texts.text("total.unobserved", unobserved);
        }
        return texts.text(isWhole ? "total" : "total.partial", cost, began(incident), last(incident), unobserved);
    }

    /** Says when the alert of a quiet incident closes, or returns an empty string. */
    public String closing(IncidentRecord incident) {
        return incident.closesNanos().stream()
                .mapToObj(nanos -> texts.text("closing", findings(incident).time(nanos + HALF_MINUTE_NANOS, true)))
                .findFirst()
                .orElse("");
    }

    /** Returns one sentence that says what kind of harm it is. The last harm of several causes would pass for that of all. */
    public String harm(IncidentRecord incident) {
        if (incident.causes().size() > 1 && incident.cost().failed() > 0) {
            return texts.text("harm.several", subject(incident));
        }
        return incident.harm()
                .map(harm -> findings(incident).formatSentence(harm.inTense(incident.state() == State.OPEN)))
                .orElse("");
    }

    /** Names the team that was paged, and then the others whose hosts have suffered. */
    public String team(IncidentRecord incident) {
        List<String> all = Incident.teams(incident, incident.suffered(), new RecordedNames(names, incident));
        return Stream.concat(Stream.of(teamOf(incident)), all.stream().filter(_ -> all.size() > 1))
                .filter(team -> !team.isEmpty())
                .distinct()
                .map(KeyText::escaped)
                .collect(Collectors.joining(", "));
    }

    /** Returns the unescaped team that was paged, or else the one that the reader's table would page. */
    public String teamOf(IncidentRecord incident) {
        return incident.team().isEmpty()
                ? Incident.teams(incident, incident.suffered(), names).stream()
                        .findFirst()
                        .orElse("")
                : incident.team();
    }

    /** Names the first of the {@linkplain IncidentRecord#blamed blamed hosts}, as in "billing (10.0.3.12)", and counts the others. */
    public String culprit(IncidentRecord incident) {
        List<String> hosts = incident.blamed();
        return hosts.isEmpty()
                ? ""
                : andMore(new RecordedNames(names, incident).client(hosts.getFirst()), hosts.size() - 1);
    }

    /** Returns the team of that host, unless it is the incident's own team. */
    public String culpritTeam(IncidentRecord incident) {
        return incident.blamed().stream()
                .findFirst()
                .flatMap(new RecordedNames(names, incident)::ofAddress)
                .map(Service::team)
                .filter(team -> !team.equals(teamOf(incident)))
                .map(KeyText::escaped)
                .orElse("");
    }

    /** Says in a few words how the last cause of an incident ended, or who has done what about it and why. */
    public String outcome(IncidentList.Row row) {
        IncidentRecord incident = row.incident();
        if (incident.state() == State.UNKNOWN) {
            return texts.text("row.unknown", time(incident.knownNanos()));
        }
        Optional<Finding> last = incident.causes().stream()
                .filter(_ -> incident.state() == State.ENDED)
                .max(Comparator.comparingLong(cause -> cause.lastNanos(incident.lastNanos())));
        List<ExplainedRelease> releases = row.releases().stream()
                .filter(release -> incident.causes().size() < 2
                        || last.isEmpty()
                        || causeOf(release, incident).equals(last))
                .toList();
        return last.filter(cause -> FindingFormatter.hasOtherEnding(cause, releases))
                .map(findings(incident)::ending)
                .orElseGet(() -> released(releases));
    }

    /** Says who has released these locks and why, as in "released by ann: “worker hung”". */
    public String released(List<ExplainedRelease> releases) {
        return together(releases).stream()
                .map(List::getFirst)
                .map(first -> texts.text(
                        first.reason().isBlank() ? "row.released" : "row.released.reason",
                        first.name(),
                        KeyText.escaped(first.quotableReason())))
                .distinct()
                .collect(Collectors.joining("; "));
    }

    /** Says who has written a note and what, as in "note by ann: “full disk”". A group of incidents has its latest. */
    public String noted(IncidentNote note, boolean isOfGroup) {
        return texts.text(
                isOfGroup ? "row.noted.latest" : "row.noted", note.author().name(), noteText(note));
    }

    /** Returns a whole sentence for each action, with the time, the keys and what is proved about the operator. */
    public List<String> releaseSentences(List<ExplainedRelease> releases) {
        return releaseSentences(releases, LongUnaryOperator.identity());
    }

    private List<String> releaseSentences(List<ExplainedRelease> releases, LongUnaryOperator dated) {
        return together(releases).stream()
                .map(alike -> texts.text(
                        alike.getFirst().reason().isBlank() ? "release" : "release.reason",
                        time(dated.applyAsLong(alike.getFirst().atNanos())),
                        Texts.localized(alike.getFirst().who()),
                        andMore(KeyText.escaped(alike.getFirst().key()), alike.size() - 1),
                        KeyText.escaped(alike.getFirst().quotableReason())))
                .toList();
    }

    /** Says when a note was written, and what is proved about its author. */
    public String noteOrigin(IncidentNote note) {
        // A replay also shows the notes of later days, which need their dates.
        long millis = now.wallMillisAt(note.atNanos());
        return texts.text(
                "note.origin",
                note.atNanos() - now.nowNanos() > TimeUnit.HOURS.toNanos(1)
                        ? Formats.dateTime(Instant.ofEpochMilli(millis))
                        : time(note.atNanos()),
                Texts.localized(note.author().who()));
    }

    /** Returns the text of a note in quotation marks, which it cannot close. */
    public String noteText(IncidentNote note) {
        return texts.text("note.text", KeyText.escaped(OperatorText.quotable(note.text())));
    }

    /** Returns a note's origin and its text. */
    public String note(IncidentNote note) {
        return String.join(" ", noteOrigin(note), noteText(note));
    }

    /** One action may release all keys of a host. The releases are in the order of time, in either direction. */
    private static List<List<ExplainedRelease>> together(List<ExplainedRelease> releases) {
        List<List<ExplainedRelease>> actions = new ArrayList<>();
        for (ExplainedRelease release : releases) {
            if (actions.isEmpty() || !isOneAction(actions.getLast().getFirst(), release)) {
                actions.add(new ArrayList<>());
            }
            actions.getLast().add(release);
        }
        return actions;
    }

    private static boolean isOneAction(ExplainedRelease first, ExplainedRelease next) {
        return first.isAlike(next) && Math.abs(next.atNanos() - first.atNanos()) <= IncidentRecord.SLACK_NANOS;
    }

    private String andMore(String first, int others) {
        return others == 0 ? first : texts.text("list.more", first, others);
    }

    private FindingFormatter findings(IncidentRecord incident) {
        return new FindingFormatter(new RecordedNames(names, incident), now);
    }

    private String time(long nanos) {
        return Formats.moment(now.wallMillisAt(nanos), now.nowWallMillis());
    }
}
