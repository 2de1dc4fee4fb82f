package io.ticketing.manual;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Builds the HTML manual. The arguments are the directory of the Markdown pages and the output directory. If a link is
 * broken or a page is not listed, it prints the problems and exits with code 1.
 */
final class BuildManual {
    private static final int PAGES_ARE_WRONG = 1;

    private BuildManual() {}

    public static void main(String[] arguments) throws IOException {
        Path site = Path.of(arguments[1]);
        Manual manual = Manual.read(Path.of(arguments[0]));
        List<String> faults = manual.faults();
        faults.forEach(System.err::println);
        if (!faults.isEmpty()) {
            System.exit(PAGES_ARE_WRONG);
        }
        manual.write(site);
        System.out.println(site.resolve("index.html"));
    }
}
