package io.ticketing.app.console.views.overview;

import io.ticketing.app.operations.analysis.client.ClientSnapshot;
import io.ticketing.app.operations.analysis.client.Subject;
import io.ticketing.app.operations.analysis.findings.Finding;
import io.ticketing.app.operations.analysis.findings.LinkedText;
import io.ticketing.app.operations.platform.words.Texts;
import io.ticketing.app.operations.settings.names.NameLookup;
import io.ticketing.app.operations.settings.names.Service;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines whom to contact about a finding. Any thread may use this class. */
public final class FindingContacts {
    private static final int MAX_NAMED = 3;

    private FindingContacts() {}

    /** Returns a line that names the first few clients involved in a finding, or an empty string if there are none. */
    public static String line(Finding finding, NameLookup lookup) {
        return linkedLine(finding, lookup).plain();
    }

    static LinkedText linkedLine(Finding finding, NameLookup lookup) {
        Texts texts = Texts.forPackageOf(FindingContacts.class);
        List<String> all = finding.clients().stream().anyMatch(client -> lookup.isOwn(client.address()))
                ? withPorts(finding.clients())
                : addresses(finding);
        if (all.isEmpty()) {
            return LinkedText.EMPTY;
        }
        LinkedText.Builder links = new LinkedText.Builder();
        String some = all.stream()
                .limit(MAX_NAMED)
                .map(address -> links.link(subjectAt(address, finding), lookup.client(address)))
                .collect(Collectors.joining(", "));
        return links.build(
                all.size() > MAX_NAMED ? texts.text("clients.some", some) : texts.text("clients", all.size(), some));
    }

    /** A client without an address is known only by its owner. */
    private static Subject subjectAt(String address, Finding finding) {
        return finding.clients().stream()
                .filter(client ->
                        client.address().equals(address) || client.host().equals(address))
                .map(client -> client.address().isEmpty() ? client.subject() : new Subject.OfAddress(client.host()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Returns the clients' hosts. Because a program uses several ports, ports are included only if there are few
     * clients and some share a host.
     */
    static List<String> addresses(Finding finding) {
        List<ClientSnapshot> clients = finding.clients();
        List<String> hosts =
                clients.stream().map(ClientSnapshot::host).distinct().sorted().toList();
        if (hosts.size() == clients.size() || clients.size() > MAX_NAMED) {
            return hosts;
        }
        return withPorts(clients);
    }

    private static List<String> withPorts(List<ClientSnapshot> clients) {
        return clients.stream()
                .map(client -> client.address().isEmpty() ? client.host() : client.address())
                .sorted()
                .toList();
    }

    /**
     * Returns the services that the clients involved in a finding belong to, followed by the service of the finding's
     * first key.
     */
    public static List<Service> services(Finding finding, NameLookup lookup) {
        return Stream.concat(
                        finding.clients().stream().flatMap(client -> lookup.ofAddress(client.address()).stream()),
                        finding.keys().stream().limit(1).flatMap(key -> lookup.ofKey(key.text()).stream()))
                .distinct()
                .limit(MAX_NAMED)
                .toList();
    }
}
