package io.ticketing.server.config;

import io.ticketing.file.UserFolders;
import io.ticketing.protocol.HostPort;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Where a node keeps its data when nobody says: in the user's state directory, for each address apart. */
final class StateDirectory {
    private StateDirectory() {}

    /** Empty for a user who has no such directory. */
    static Optional<Path> of(HostPort node, Map<String, String> environment) {
        return UserFolders.of(environment).nodeData().map(folder -> folder.resolve(name(node)));
    }

    /** The directory of one node among others': {@code HOST-PORT}. */
    static String name(HostPort node) {
        return node.host().replaceAll("[^A-Za-z0-9._-]", "_") + "-" + node.port();
    }
}
