package io.ticketing.manual;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Builds the HTML manual. The arguments are the directory of the Markdown pages and the output directory. If a link is
 * broken or a page is not listed, it prints the problems and exits with code 1.
 */
final class BuildManual {
    private static final int EXIT_INVALID_PAGES = 1;

    private BuildManual() {}

    public static void main(String[] arguments) throws IOException {
        Path site = Path.of(arguments[1]);
        Manual manual = Manual.read(Path.of(arguments[0]));
        List<String> problems = manual.problems();
        problems.forEach(System.err::println);
        if (!problems.isEmpty()) {
            System.exit(EXIT_INVALID_PAGES);
        }
        manual.write(site);
        System.out.println(site.resolve("index.html"));
    }
}
