package io.ticketing.app.drill;

import com.sun.tools.attach.AgentInitializationException;
import com.sun.tools.attach.AgentLoadException;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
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

/** Puts code at the start of a method of every {@link FileChannel}, in a process that runs. See {@link java.lang.instrument}. */
final class FileChannelHook implements ClassFileTransformer {
    static final String IMPLEMENTATION = "sun.nio.ch.FileChannelImpl";

    /** Name and descriptor of the method that flushes. */
    static final String FORCE = "force(Z)V";

    private final String method;
    private final Consumer<CodeBuilder> first;

    private FileChannelHook(String method, Consumer<CodeBuilder> first) {
        this.method = method;
        this.first = first;
    }

    /** Calls {@code agentmain} of this class in that process, which has it on its own class path. */
    static void loadAgent(long processId, Class<?> agent, String argument) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Agent-Class", agent.getName());
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        Path jar = Files.createTempFile("agent", ".jar");
        jar.toFile().deleteOnExit();
        new JarOutputStream(Files.newOutputStream(jar), manifest).close();
        try {
            VirtualMachine machine = VirtualMachine.attach(Long.toString(processId));
            try {
                machine.loadAgent(jar.toString(), argument);
            } finally {
                machine.detach();
            }
        } catch (AttachNotSupportedException | AgentLoadException | AgentInitializationException refused) {
            throw new IOException("Process " + processId + " did not take " + agent.getSimpleName() + ".", refused);
        }
    }

    /** For an agent: from now on the method of this name and descriptor begins with that code. */
    static FileChannelHook install(Instrumentation process, String method, Consumer<CodeBuilder> first)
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
