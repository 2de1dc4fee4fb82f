package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.insight.client.Party;
import io.ticketing.app.names.Names;
import io.ticketing.app.names.Service;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says whom to call about a finding. Any thread. */
public final class Callees {
    private static final int MAX_NAMED = 3;

    private Callees() {}

    /** Returns a line that names the first few clients; it is empty if the finding has none. */
    public static String line(Finding finding, Names names) {
        Texts texts = Texts.beside(Callees.class);
        List<String> all = addresses(finding);
        String some = all.stream().limit(MAX_NAMED).map(names::client).collect(Collectors.joining(", "));
        if (all.isEmpty()) {
            return "";
        }
        return all.size() > MAX_NAMED ? texts.text("clients.some", some) : texts.text("clients", all.size(), some);
    }

    /** A program has several ports, so a port is given only where the host does not tell a few clients apart. */
    static List<String> addresses(Finding finding) {
        List<Party> clients = finding.clients();
        List<String> hosts =
                clients.stream().map(Party::host).distinct().sorted().toList();
        if (hosts.size() == clients.size() || clients.size() > MAX_NAMED) {
            return hosts;
        }
        return clients.stream()
                .map(client -> client.address().isEmpty() ? client.host() : client.address())
                .sorted()
                .toList();
    }

    /** Returns the services of the finding's clients, and then that of its first key. */
    public static List<Service> services(Finding finding, Names names) {
        return Stream.concat(
                        finding.clients().stream().flatMap(client -> names.ofAddress(client.address()).stream()),
                        finding.keys().stream().limit(1).flatMap(key -> names.ofKey(key.text()).stream()))
                .distinct()
                .limit(MAX_NAMED)
                .toList();
    }
}
