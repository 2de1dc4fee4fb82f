package io.ticketing.app.console.pages.connect;

import io.ticketing.app.operations.settings.Profile;
import io.ticketing.app.operations.settings.Profiles;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An entry in the list of saved servers. */
sealed interface ServerListItem {
    /**
     * The number of recent servers to list. A list of at most this many servers without folders is neither grouped nor
     * sorted.
     */
    int MAX_RECENT = 5;

    /** The maximum folder depth. Servers in deeper folders are listed at this depth. */
    int MAX_DEPTH = 8;

    /** A saved server. */
    record Server(Profile profile) implements ServerListItem {}

    /** The most recently used servers, latest first. */
    record Recent(List<ServerListItem> content) implements ServerListItem {}

    /**
     * A folder of servers.
     *
     * @param path the names of the parent folders and this folder, separated by slashes
     */
    record Folder(String path, List<ServerListItem> content) implements ServerListItem {
        String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /**
     * Returns the servers that match the search. Without a search, it returns the recent servers followed by all
     * servers in their folders, or a plain list if there are only a few servers and no folders.
     */
    static List<ServerListItem> of(Profiles profiles, String search) {
        if (!search.isBlank()) {
            return servers(profiles.all().stream().filter(profile -> profile.matches(search)));
        }
        boolean isFlat =
                profiles.all().stream().allMatch(profile -> path(profile).isEmpty());
        if (isFlat && profiles.all().size() <= MAX_RECENT) {
            return profiles.all().stream().<ServerListItem>map(Server::new).toList();
        }
        ServerListItem recent = new Recent(profiles.recent(MAX_RECENT).stream()
                .<ServerListItem>map(Server::new)
                .toList());
        return Stream.concat(Stream.of(recent), inFolder("", profiles.all()).stream())
                .toList();
    }

    private static List<ServerListItem> servers(Stream<Profile> profiles) {
        return profiles.sorted(Comparator.comparing(Profile::name, String.CASE_INSENSITIVE_ORDER))
                .<ServerListItem>map(Server::new)
                .toList();
    }

    /** Returns the content of a folder: its subfolders sorted by name, then its servers. */
    private static List<ServerListItem> inFolder(String path, List<Profile> all) {
        Map<String, List<Profile>> below = all.stream()
                .filter(profile -> !path(profile).equalsIgnoreCase(path))
                .collect(Collectors.groupingBy(
                        profile -> childOf(path, path(profile)),
                        () -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER),
                        Collectors.toList()));
        Stream<ServerListItem> folders = below.entrySet().stream()
                .map(entry -> new Folder(entry.getKey(), inFolder(entry.getKey(), entry.getValue())));
        Stream<Profile> here = all.stream().filter(profile -> path(profile).equalsIgnoreCase(path));
        return Stream.concat(folders, servers(here).stream()).toList();
    }

    /** Returns the profile's folder path without redundant slashes and spaces. */
    private static String path(Profile profile) {
        return Stream.of(profile.folder().split("/"))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .limit(MAX_DEPTH)
                .collect(Collectors.joining("/"));
    }

    /** Returns the path of the direct child of {@code folder} that {@code path} lies in. */
    private static String childOf(String folder, String path) {
        int from = folder.isEmpty() ? 0 : folder.length() + 1;
        int end = path.indexOf('/', from);
        return end < 0 ? path : path.substring(0, end);
    }
}
