package io.ticketing.app.boot.rehearsal;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A build step that upgrades the Java 5 class files in a jar to Java 8, without changing their instructions. The JVM's
 * start-up caches skip classes without stack maps, such as picocli's, and all their subclasses.
 */
final class ClassFileUpgrader {
    private static final String NOTICE =
            "Changed for Ticketing: the class files were raised from version 49 to 52 and given stack maps.\n";

    private static final ClassFileVersion TARGET_VERSION = ClassFileVersion.of(ClassFile.JAVA_8_VERSION, 0);
    private static final ClassTransform UPGRADE_VERSION =
            (builder, element) -> builder.with(element instanceof ClassFileVersion ? TARGET_VERSION : element);

    private ClassFileUpgrader() {}

    /** Upgrades the picocli jar in the directory that the first argument names. */
    public static void main(String[] arguments) throws IOException {
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of(arguments[0]), "picocli-*.jar")) {
            for (Path jar : jars) {
                upgradeJar(jar);
            }
        }
    }

    /**
     * Upgrades the old class files in this jar. A jar that has none is not modified, so that caches built from it stay
     * valid.
     */
    static void upgradeJar(Path jar) throws IOException {
        // Stack maps are generated only for method bodies that are rewritten.
        ClassTransform transform =
                UPGRADE_VERSION.andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL));
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            ClassFile format = ClassFile.of(
                    ClassFile.StackMapsOption.GENERATE_STACK_MAPS,
                    ClassFile.ClassHierarchyResolverOption.of(
                            ClassHierarchyResolver.ofResourceParsing(type -> open(inside, type))
                                    .orElse(ClassHierarchyResolver.defaultResolver())
                                    .cached()));
            for (Path file : classFiles(inside)) {
                ClassModel model = format.parse(file);
                if (model.majorVersion() == ClassFile.JAVA_5_VERSION) {
                    Files.write(file, format.transformClass(model, transform));
                    Files.writeString(inside.getPath("NOTICE-changes.txt"), NOTICE);
                }
            }
        }
    }

    private static @Nullable InputStream open(FileSystem jar, ClassDesc type) {
        try {
            return Files.newInputStream(
                    jar.getPath(type.packageName().replace('.', '/'), type.displayName() + ".class"));
        } catch (IOException ofTheJdk) {
            return null;
        }
    }

    private static List<Path> classFiles(FileSystem jar) throws IOException {
        try (Stream<Path> all = Files.walk(jar.getPath("/"))) {
            return all.filter(file -> file.toString().endsWith(".class")).toList();
        }
    }
}
