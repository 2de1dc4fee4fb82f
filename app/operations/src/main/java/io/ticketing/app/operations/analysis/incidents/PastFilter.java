package io.ticketing.app.operations.analysis.incidents;

import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.FindingFormatter;
import io.ticketing.app.operations.output.export.ClockMapping;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.app.operations.state.ExplainedRelease;
import io.ticketing.app.operations.state.clients.ClientId;
import io.ticketing.app.operations.state.clients.WholeAddress;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.Key;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds rows by their cause, subject, keys, teams, hosts and services, and by the texts and authors of their force releases and
 * notes. A row must have each of the typed words. This class is not thread-safe.
 */
public final class PastFilter {
    private final Map<NamedHost, String> hostTexts = new HashMap<>();
    private final NameLookup names;
    private final IncidentRowFormatter rows;
    private final FindingFormatter findings;
    private final Term whole;
    private final List<Term> words;

    /** What a row offers to a search. */
    private record Facts(String text, List<NamedHost> hosts, Predicate<Key> concerns) {}

    private record Term(String text, Optional<Key> key, Optional<WholeAddress> address) {
        static Term of(String typed) {
            return new Term(
                    typed.toLowerCase(Locale.ROOT),
                    Optional.of(KeyText.ofField(typed))
                            .filter(name -> Key.problemOf(name).isEmpty())
                            .map(Key::of),
                    WholeAddress.of(typed));
        }
    }

    public PastFilter(String typed, NameLookup names, ClockMapping now) {
        this.names = names;
        this.rows = new IncidentRowFormatter(names, now);
        this.findings = new FindingFormatter(names, now);
        this.whole = Term.of(typed.strip());
        this.words = Stream.of(typed.strip().split("\\s+", -1)).map(Term::of).toList();
    }

    public boolean matches(IncidentList.Row row) {
        return whole.text().isEmpty() || matches(factsOf(row));
    }

    /** A time in which nobody watched may hide anything, so it always matches. */
    public boolean matches(Past past) {
        return whole.text().isEmpty()
                || switch (past) {
                    case Past.OfIncident(IncidentList.Row row) -> matches(row);
                    case Past.OfFinding(Finding finding, List<ExplainedRelease> releases) ->
                        matches(factsOf(finding, releases));
                    case Past.OfReleases(List<ExplainedRelease> releases) -> matches(factsOf(releases));
                    case Past.Unwatched _ -> true;
                };
    }

    /** A key may contain spaces. */
    private boolean matches(Facts facts) {
        return words.stream().allMatch(word -> has(facts, word)) || (words.size() > 1 && has(facts, whole));
    }

    private boolean has(Facts facts, Term term) {
        return facts.text().contains(term.text())
                || facts.hosts().stream().anyMatch(host -> is(host, term))
                || term.key().filter(facts.concerns()).isPresent();
    }

    private boolean is(NamedHost host, Term term) {
        return term.address()
                .map(address -> address.isHost(host.getHost()))
                .orElseGet(() -> hostTexts.computeIfAbsent(host, this::textOf).contains(term.text()));
    }

    private String textOf(NamedHost host) {
        Service service = names.ofAddress(host.getHost()).orElse(Service.NONE);
        return String.join(
                        "\n",
                        host.getHost(),
                        host.getService(),
                        host.getTeam(),
                        names.client(host.getHost()),
                        service.name(),
                        service.team())
                .toLowerCase(Locale.ROOT);
    }

    private Facts factsOf(IncidentList.Row row) {
        IncidentRecord incident = row.incident();
        List<String> texts = new ArrayList<>(List.of(rows.subject(incident), rows.teamOf(incident)));
        incident.causes().forEach(cause -> texts.add(findings.title(cause)));
        if (incident.causes().isEmpty()) {
            texts.add(rows.title(incident));
        }
        incident.key().ifPresent(key -> texts.add(names.key(key)));
        for (IncidentNote note : row.notes()) {
            texts.addAll(List.of(note.author().operator(), note.author().tokenName(), note.text()));
        }
        return new Facts(
                joined(texts, row.releases()),
                Stream.concat(incident.culprits().stream(), incident.sufferers().stream())
                        .toList(),
                incident::concerns);
    }

    private Facts factsOf(Finding finding, List<ExplainedRelease> releases) {
        List<String> texts = new ArrayList<>(List.of(findings.title(finding), findings.subject(finding)));
        if (!finding.keys().isEmpty()) {
            Key key = finding.keys().getFirst();
            texts.add(names.key(key));
            texts.add(names.ofKey(key.text()).orElse(Service.NONE).team());
        }
        return new Facts(
                joined(texts, releases),
                finding.clients().stream().map(client -> unnamed(client.host())).toList(),
                finding::concerns);
    }

    private Facts factsOf(List<ExplainedRelease> releases) {
        return new Facts(
                joined(List.of(rows.releaseTitle()), releases),
                releases.stream()
                        .map(release -> unnamed(ClientId.hostOf(release.holder())))
                        .toList(),
                key -> releases.stream().anyMatch(release -> release.key().equals(key)));
    }

    private static NamedHost unnamed(String host) {
        return NamedHost.newBuilder().setHost(host).build();
    }

    private static String joined(List<String> texts, List<ExplainedRelease> releases) {
        List<String> all = new ArrayList<>(texts);
        for (ExplainedRelease release : releases) {
            all.addAll(
                    List.of(KeyText.escaped(release.key()), release.operator(), release.tokenName(), release.reason()));
        }
        return String.join("\n", all).toLowerCase(Locale.ROOT);
    }
}
