package io.ticketing.app.ui.overview;

import io.ticketing.app.diagnosis.Finding;
import io.ticketing.app.insight.client.Party;
import io.ticketing.app.names.Names;
import io.ticketing.app.names.Service;
import io.ticketing.app.words.Texts;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Determines whom to contact about a finding. Any thread may use this class. */
public final class Callees {
    private static final int MAX_NAMED = 3;

    private Callees() {}

    /** Returns a line that names the finding's first few clients, or an empty string if it has none. */
    public static String line(Finding finding, Names names) {
        Texts texts = Texts.beside(Callees.class);
        List<String> all = addresses(finding);
        String some = all.stream().limit(MAX_NAMED).map(names::client).collect(Collectors.joining(", "));
        if (all.isEmpty()) {
            return "";
        }
        return all.size() > MAX_NAMED ? texts.text("clients.some", some) : texts.text("clients", all.size(), some);
    }

    /**
     * Returns the clients' hosts. Because a program uses several ports, ports are included only if there are few
     * clients and some share a host.
     */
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

    /** Returns the services of the finding's clients, followed by the service of its first key. */
    public static List<Service> services(Finding finding, Names names) {
        return Stream.concat(
                        finding.clients().stream().flatMap(client -> names.ofAddress(client.address()).stream()),
                        finding.keys().stream().limit(1).flatMap(key -> names.ofKey(key.text()).stream()))
                .distinct()
                .limit(MAX_NAMED)
                .toList();
    }
}
