import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes the baseline for the API check: a copy of a released jar with only the signatures of its public classes. The classes that
 * protoc generates are left out. {@code CONTRIBUTING.md} explains when to run this program.
 */
final class ApiBaseline {
    /** Every entry gets this time, so that the same input gives the same bytes. */
    private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2000, 1, 1, 0, 0);

    void main(String[] arguments) throws IOException {
        if (arguments.length != 2) {
            System.err.println("Usage: java .mvn/bin/ApiBaseline.java RELEASED.jar MODULE/src/api/baseline.jar");
            System.exit(2);
        }
        ClassFile classFiles = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
        ClassTransform signaturesOnly = ClassTransform.dropping(this::isHiddenMember)
                .andThen(ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance)));
        try (ZipFile released = new ZipFile(arguments[0]);
                ZipOutputStream baseline = new ZipOutputStream(Files.newOutputStream(Path.of(arguments[1])))) {
            for (String name : released.stream().map(ZipEntry::getName).sorted().toList()) {
                if (!name.endsWith(".class") || name.startsWith("io/ticketing/observer/proto/")) {
                    continue;
                }
                ClassModel type = classFiles.parse(
                        released.getInputStream(released.getEntry(name)).readAllBytes());
                if (isVisible(type.flags())) {
                    ZipEntry entry = new ZipEntry(name);
                    entry.setTimeLocal(ENTRY_TIME);
                    baseline.putNextEntry(entry);
                    baseline.write(classFiles.transformClass(type, signaturesOnly));
                }
            }
        }
    }

    private boolean isHiddenMember(ClassElement element) {
        return (element instanceof MethodModel method && !isVisible(method.flags()))
                || (element instanceof FieldModel field && !isVisible(field.flags()));
    }

    private boolean isVisible(AccessFlags flags) {
        return flags.has(AccessFlag.PUBLIC) || flags.has(AccessFlag.PROTECTED);
    }
}
