package io.ticketing.netty41;

import static org.assertj.core.api.Assertions.assertThat;

import io.ticketing.lock.Locks;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every Netty class and member that the library uses also exists in Netty 4.1, although the library is
 * compiled against 4.2. This covers code that no test run on 4.1 reaches, such as the handling of rare failures.
 */
class LinkageTest {
    private final Map<String, Optional<ClassModel>> classes = new HashMap<>();

    @Test
    void theLibraryAsksOnlyForArtifactsThatNetty41Has() throws IOException {
        String pom = Files.readString(Path.of("../../protocol-client/pom.xml"))
                .replaceAll("(?s)<exclusions>.*?</exclusions>", "");

        assertThat(Pattern.compile("<artifactId>(netty-.*)</artifactId>")
                        .matcher(pom)
                        .results()
                        .map(match -> match.group(1)))
                .containsExactly("netty-handler", "netty-codec", "netty-codec-socks");
    }

    @Test
    void everyClassAndMemberThatTheLibraryUsesExistsOnNetty41() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (Path entry : NettyVersion.V4_1.classPath()) {
            classPath.add(entry.toUri().toURL());
        }
        List<String> missing = new ArrayList<>();
        List<ClassModel> library = libraryClasses();
        try (URLClassLoader loader =
                new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            for (ClassModel user : library) {
                for (PoolEntry used : user.constantPool()) {
                    if (isMissing(used, loader)) {
                        missing.add(user.thisClass().asInternalName() + " uses " + used);
                    }
                }
            }
        }

        assertThat(library).hasSizeGreaterThan(100);
        assertThat(missing).isEmpty();
    }

    private boolean isMissing(PoolEntry used, ClassLoader loader) {
        return switch (used) {
            case ClassEntry type
            when isOfNettyOrOurs(type) -> find(type, loader).isEmpty();
            case MemberRefEntry member when isOfNettyOrOurs(member.owner()) -> !has(member.owner(), member, loader);
            default -> false;
        };
    }

    /**
     * Returns whether to check references to this class. Our own classes are checked because they inherit members from
     * Netty's.
     */
    private static boolean isOfNettyOrOurs(ClassEntry type) {
        return type.asInternalName().startsWith("io/netty/")
                || type.asInternalName().startsWith("io/ticketing/");
    }

    private boolean has(ClassEntry type, MemberRefEntry member, ClassLoader loader) {
        return find(type, loader).stream()
                .anyMatch(model -> declares(model, member)
                        || (!member.name().equalsString("<init>")
                                && Stream.concat(model.superclass().stream(), model.interfaces().stream())
                                        .anyMatch(parent -> has(parent, member, loader))));
    }

    private static boolean declares(ClassModel model, MemberRefEntry member) {
        String name = member.name().stringValue();
        String type = member.type().stringValue();
        return model.methods().stream()
                        .anyMatch(method -> method.methodName().equalsString(name)
                                && method.methodType().equalsString(type))
                || model.fields().stream()
                        .anyMatch(field -> field.fieldName().equalsString(name)
                                && field.fieldType().equalsString(type));
    }

    private Optional<ClassModel> find(ClassEntry type, ClassLoader loader) {
        return classes.computeIfAbsent(type.asInternalName(), name -> {
            try (var bytes = loader.getResourceAsStream(name + ".class")) {
                return bytes == null
                        ? Optional.empty()
                        : Optional.of(ClassFile.of().parse(bytes.readAllBytes()));
            } catch (IOException unreadable) {
                throw new AssertionError(unreadable);
            }
        });
    }

    private static List<ClassModel> libraryClasses() throws Exception {
        Path location = Path.of(
                Locks.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        if (Files.isDirectory(location)) {
            return classesUnder(location);
        }
        try (FileSystem jar = FileSystems.newFileSystem(location)) {
            return classesUnder(jar.getPath("/"));
        }
    }

    private static List<ClassModel> classesUnder(Path root) throws IOException {
        List<ClassModel> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file :
                    files.filter(path -> path.toString().endsWith(".class")).toList()) {
                found.add(ClassFile.of().parse(file));
            }
        }
        return found;
    }
}
