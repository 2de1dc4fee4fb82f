package io.ticketing.manual;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds broken links. */
final class LinkCheck {
    private final Path root;
    private final Map<Path, Page> pages;

    /** Creates a check of these pages, which are keyed by their source path. */
    LinkCheck(Path root, Map<Path, Page> pages) {
        this.root = root;
        this.pages = pages;
    }

    /** Returns a message for each broken link, with its page and line. */
    List<String> broken() {
        List<String> broken = new ArrayList<>();
        for (Page page : pages.values()) {
            for (Page.Link link : page.links()) {
                check(page, link).ifPresent(what -> broken.add(location(page, link) + ": " + what));
            }
        }
        return broken;
    }

    private static String location(Page page, Page.Link link) {
        return page.source() + link.line().map(line -> ":" + line).orElse("");
    }

    private Optional<String> check(Page page, Page.Link link) {
        if (!LinkTargets.isRelative(link.target())) {
            return Optional.empty();
        }
        String path = LinkTargets.path(link.target());
        Path target = path.isEmpty()
                ? page.source()
                : page.source().resolveSibling(path).normalize();
        Page to = pages.get(target);
        if (to != null) {
            return LinkTargets.anchor(link.target())
                    .filter(anchor -> !to.anchors().contains(anchor))
                    .map(anchor -> target + " has no heading #" + anchor + "; it has " + to.anchors() + ".");
        }
        if (target.startsWith("..")) {
            return Optional.of(link.target() + " is outside the manual, so the link would not work in the HTML site.");
        }
        return Files.isRegularFile(root.resolve(target))
                ? Optional.empty()
                : Optional.of("there is no " + link.target() + ".");
    }
}
