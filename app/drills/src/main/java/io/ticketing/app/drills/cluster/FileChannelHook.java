package io.ticketing.app.drills.cluster;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.ProtectionDomain;
import java.util.function.Consumer;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** Inserts bytecode at the start of a {@link FileChannel} method in a running JVM. See {@link java.lang.instrument}. */
public final class FileChannelHook implements ClassFileTransformer {
    public static final String IMPLEMENTATION = "sun.nio.ch.FileChannelImpl";

    /** The name and descriptor of the method that flushes. */
    public static final String FORCE = "force(Z)V";

    private final String method;
    private final Consumer<CodeBuilder> first;

    private FileChannelHook(String method, Consumer<CodeBuilder> first) {
        this.method = method;
        this.first = first;
    }

    /**
     * Writes an agent jar that contains only a manifest. The process that loads it must have the agent class on its
     * class path.
     */
    public static void writeAgentJar(Path jar, Class<?> agent) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", agent.getName());
        manifest.getMainAttributes().putValue("Agent-Class", agent.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
    }

    /** Makes the method with this name and descriptor start with the given code. Call it from an agent. */
    public static FileChannelHook install(Instrumentation process, String method, Consumer<CodeBuilder> first)
            throws ClassNotFoundException, UnmodifiableClassException {
        FileChannelHook hook = new FileChannelHook(method, first);
        process.addTransformer(hook, true);
        process.retransformClasses(Class.forName(IMPLEMENTATION));
        return hook;
    }

    @Override
    public byte @Nullable [] transform(
            @Nullable ClassLoader loader,
            String name,
            @Nullable Class<?> loaded,
            @Nullable ProtectionDomain domain,
            byte[] bytes) {
        if (loaded == null || !loaded.getName().equals(IMPLEMENTATION)) {
            return null;
        }
        ClassFile format = ClassFile.of();
        return format.transformClass(
                format.parse(bytes),
                ClassTransform.transformingMethodBodies(
                        each -> method.equals(each.methodName().stringValue()
                                + each.methodType().stringValue()),
                        new Prefix()));
    }

    private final class Prefix implements CodeTransform {
        @Override
        public void atStart(CodeBuilder code) {
            first.accept(code);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
            code.with(element);
        }
    }
}
