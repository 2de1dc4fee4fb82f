package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.analysis.incidents.IncidentRecord;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import io.ticketing.observer.proto.NamedHost;
import io.ticketing.protocol.KeyText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the team of an incident, the hosts that suffer, and those that are to blame for it or for a finding. Any thread may use this class. */
final class IncidentParties {
    private static final int MAX_NAMED = 2;
    private static final Texts texts = Texts.forPackageOf(IncidentParties.class);

    private IncidentParties() {}

    /**
     * Returns one line, without the culprits that the card's sentence names. The hosts that suffer, and a team that the
     * headline names, belong to the details.
     */
    static LinkedText of(
            Trouble trouble, OverviewSnapshot snapshot, LinkedText above, boolean isTeamNamed, boolean isDetailed) {
        Optional<String> contact = contact(trouble.finding(), snapshot.lookup());
        LinkedText.Builder links = new LinkedText.Builder();
        if (trouble.incident().isEmpty()) {
            return contact.map(links::build).orElse(LinkedText.EMPTY);
        }
        IncidentRecord incident = trouble.incident().get();
        List<String> parts = new ArrayList<>();
        String team = snapshot.rows().team(incident);
        if (!team.isEmpty() && (isDetailed || !isTeamNamed)) {
            parts.add(texts.text("parties.team", team));
        }
        if (isDetailed && !incident.sufferers().isEmpty()) {
            parts.add(texts.text(
                    "parties.affected",
                    hosts(incident.sufferers().stream().map(NamedHost::getHost).toList(), snapshot.lookup(), links)));
        }
        List<String> culprits = incident.blamed();
        if (!trouble.isToldByItsCauses()
                && !culprits.stream().limit(MAX_NAMED).allMatch(host -> isNamedIn(above, host))) {
            parts.add(texts.text("parties.culprits", culprits.size(), hosts(culprits, snapshot.lookup(), links)));
        }
        String culpritTeam = snapshot.rows().culpritTeam(incident);
        if (contact.isPresent()) {
            parts.add(contact.get());
        } else if (!culpritTeam.isEmpty()) {
            parts.add(texts.text("parties.culprit.team", culpritTeam));
        }
        return links.build(String.join("  ·  ", parts));
    }

    /** The advice is often to ask the holder's team, so the card says which that is, unless the holders have several. */
    private static Optional<String> contact(Finding finding, NameLookup lookup) {
        return finding.isActive() && finding.kind().blamesItsClients()
                ? commonContact(finding.clients().stream().map(ClientSnapshot::address), lookup)
                : Optional.empty();
    }

    static Optional<String> commonContact(Stream<String> addresses, NameLookup lookup) {
        List<String> contacts = addresses
                .map(address -> lookup.ofAddress(address).orElse(Service.NONE))
                .map(service -> (service.team() + " " + service.contact()).strip())
                .distinct()
                .toList();
        return contacts.size() == 1 && !contacts.getFirst().isEmpty()
                ? Optional.of(texts.text("parties.contact", KeyText.escaped(contacts.getFirst())))
                : Optional.empty();
    }

    private static boolean isNamedIn(LinkedText text, String address) {
        Optional<Subject> host = Optional.of(new Subject.OfAddress(address));
        return text.parts().stream().anyMatch(part -> part.subject().equals(host));
    }

    /** The others are not counted, because a record keeps only the worst hosts. */
    private static String hosts(List<String> all, NameLookup lookup, LinkedText.Builder links) {
        String some = all.stream()
                .limit(MAX_NAMED)
                .map(host -> links.link(new Subject.OfAddress(host), lookup.client(host)))
                .collect(Collectors.joining(", "));
        return all.size() > MAX_NAMED ? texts.text("parties.more", some) : some;
    }
}
