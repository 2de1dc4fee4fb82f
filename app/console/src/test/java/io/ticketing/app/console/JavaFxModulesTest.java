package io.ticketing.app.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.app.operations.platform.process.JvmOptions;
import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URL;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * A Java that includes JavaFX hides JavaFX's internals, which are all accessible on the tests' class path. So this test
 * reads the console's classes and all library classes that they lead to, and finds what they need of those internals.
 */
class JavaFxModulesTest {
    private static final List<String> OPTIONS = JvmOptions.section("javafx");
    private static final Pattern JAVAFX_JAR = Pattern.compile("/javafx-([a-z]+)-[^/]*\\.jar!");
    private static final Set<String> REFLECTION = Set.of("setAccessible", "trySetAccessible", "privateLookupIn");

    private static final Set<String> EXPORTS = new TreeSet<>();
    private static final Set<String> REFLECTING_CLASSES = new TreeSet<>();

    @BeforeAll
    static void readClasses() throws IOException {
        Deque<String> unread =
                new ArrayDeque<>(List.of(ConsoleApp.class.getName().replace('.', '/')));
        Set<String> seen = new HashSet<>();
        while (!unread.isEmpty()) {
            String name = unread.pop();
            URL file = seen.add(name) ? ClassLoader.getSystemResource(name + ".class") : null;
            if (file == null || name.startsWith("javafx/")) {
                continue;
            }
            Matcher jar = JAVAFX_JAR.matcher(file.toString());
            if (jar.find()) {
                EXPORTS.add("--add-exports=javafx.%s/%s=ALL-UNNAMED"
                        .formatted(
                                jar.group(1),
                                name.substring(0, name.lastIndexOf('/')).replace('/', '.')));
            } else if (!file.getProtocol().equals("jrt") && !isOfAModuleWithoutJavaFx(name)) {
                unread.addAll(classesUsedBy(name, file));
            }
        }
    }

    private static boolean isOfAModuleWithoutJavaFx(String name) {
        return name.startsWith("io/ticketing/") && !name.startsWith("io/ticketing/app/console/");
    }

    private static Set<String> classesUsedBy(String name, URL file) throws IOException {
        Set<String> used = new HashSet<>();
        boolean reflects = false;
        try (InputStream bytes = file.openStream()) {
            for (PoolEntry entry : ClassFile.of().parse(bytes.readAllBytes()).constantPool()) {
                if (entry instanceof ClassEntry type) {
                    used.add(type.asInternalName());
                }
                reflects |= entry instanceof MemberRefEntry member
                        && REFLECTION.contains(member.name().stringValue());
            }
        }
        if (reflects && used.stream().anyMatch(type -> type.contains("javafx/"))) {
            REFLECTING_CLASSES.add(name);
        }
        return used;
    }

    @Test
    void theOptionsExportExactlyTheInternalPackagesThatAreUsed() {
        assertThat(OPTIONS)
                .filteredOn(line -> line.startsWith("--add-exports"))
                .containsExactlyInAnyOrderElementsOf(EXPORTS);
    }

    @Test
    void theOptionsOpenWhatIsReachedByReflection() {
        assertThat(REFLECTING_CLASSES)
                .as("Read what a new class here reflects on, and open that package in resources/launcher/jvm-options")
                .containsExactly("impl/org/controlsfx/ImplUtils");
        assertThat(OPTIONS).contains("--add-opens=javafx.graphics/javafx.scene=ALL-UNNAMED");
    }
}
