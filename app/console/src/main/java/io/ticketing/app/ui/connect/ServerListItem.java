package io.ticketing.app.ui.connect;

import io.ticketing.app.settings.Profile;
import io.ticketing.app.settings.Profiles;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What stands in the list of saved servers. */
sealed interface ServerListItem {
    /** As many as one has in mind; with no more than that there is nothing to sort. */
    int FEW = 5;

    /** What lies in deeper folders is listed at this level. */
    int DEEPEST = 8;

    /** A saved server. */
    record Server(Profile profile) implements ServerListItem {}

    /** Those that were connected to last, the latest first. */
    record Recent(List<ServerListItem> content) implements ServerListItem {}

    /**
     * A folder.
     *
     * @param path with those above it, and / between
     */
    record Folder(String path, List<ServerListItem> content) implements ServerListItem {
        String name() {
            return path.substring(path.lastIndexOf('/') + 1);
        }
    }

    /** All that match a search, or those used last and then all in their folders; a few without folders just as they are. */
    static List<ServerListItem> of(Profiles profiles, String search) {
        String wanted = search.strip().toLowerCase(Locale.ROOT);
        if (!wanted.isEmpty()) {
            return servers(profiles.all().stream().filter(profile -> matches(profile, wanted)));
        }
        boolean isFlat =
                profiles.all().stream().allMatch(profile -> path(profile).isEmpty());
        if (isFlat && profiles.all().size() <= FEW) {
            return profiles.all().stream().<ServerListItem>map(Server::new).toList();
        }
        ServerListItem recent = new Recent(
                profiles.recent(FEW).stream().<ServerListItem>map(Server::new).toList());
        return Stream.concat(Stream.of(recent), inFolder("", profiles.all()).stream())
                .toList();
    }

    private static boolean matches(Profile profile, String wanted) {
        return String.join(" ", profile.name(), profile.client(), profile.folder())
                .toLowerCase(Locale.ROOT)
                .contains(wanted);
    }

    private static List<ServerListItem> servers(Stream<Profile> profiles) {
        return profiles.sorted(Comparator.comparing(Profile::name, String.CASE_INSENSITIVE_ORDER))
                .<ServerListItem>map(Server::new)
                .toList();
    }

    /** The folders in it, by name, then the servers. */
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

    /** However many slashes and blanks somebody typed. */
    private static String path(Profile profile) {
        return Stream.of(profile.folder().split("/"))
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .limit(DEEPEST)
                .collect(Collectors.joining("/"));
    }

    /** The first part of {@code path} below {@code folder}, with what is above it. */
    private static String childOf(String folder, String path) {
        int from = folder.isEmpty() ? 0 : folder.length() + 1;
        int end = path.indexOf('/', from);
        return end < 0 ? path : path.substring(0, end);
    }
}
