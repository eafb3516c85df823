package dev.muster.cli.training;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.ConstantPoolSharingOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;

/**
 * Copies jars, and adds stack maps to their classes that were compiled for Java 5 or older, such as all of picocli. The
 * cache refuses classes without stack maps, and such a class is verified again at every start.
 */
public final class UpgradeMain {

    /** The cache accepts classes from version 50 on; most libraries are compiled for version 52. */
    private static final int MIN_VERSION = 50;

    private static final int NEW_VERSION = ClassFile.JAVA_8_VERSION;

    private UpgradeMain() {}

    /** Arguments: the directory to write to, then the jars. Jars without old classes are left out. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        for (int i = 1; i < arguments.length; i++) {
            upgrade(Path.of(arguments[i]), directory);
        }
    }

    private static void upgrade(Path jar, Path directory) throws IOException {
        Map<String, byte[]> entries = JarFiles.read(jar);
        if (upgrade(entries)) {
            JarFiles.write(directory.resolve(jar.getFileName()), entries, ZipEntry.DEFLATED);
        }
    }

    /** Replaces the old classes among a jar's entries; returns whether there were any. */
    static boolean upgrade(Map<String, byte[]> entries) {
        ClassFile classFile = ClassFile.of(
                StackMapsOption.GENERATE_STACK_MAPS,
                ClassHierarchyResolverOption.of(resolver(entries)),
                // With the old constant pool, unchanged methods would be copied without stack maps.
                ConstantPoolSharingOption.NEW_POOL);
        boolean changed = false;
        for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
            boolean plain = entry.getKey().endsWith(".class") && !entry.getKey().startsWith("META-INF/");
            if (!plain) {
                continue;
            }
            ClassModel model = classFile.parse(entry.getValue());
            if (model.majorVersion() < MIN_VERSION) {
                entry.setValue(classFile.transformClass(model, ClassTransform.ofStateful(NewVersion::new)));
                changed = true;
            }
        }
        return changed;
    }

    /** Looks at the jar's own classes before those of the JDK. */
    private static ClassHierarchyResolver resolver(Map<String, byte[]> entries) {
        ClassHierarchyResolver own = ClassHierarchyResolver.ofResourceParsing(type -> {
            String descriptor = type.descriptorString();
            byte[] bytes = entries.get(descriptor.substring(1, descriptor.length() - 1) + ".class");
            return bytes == null ? null : new ByteArrayInputStream(bytes);
        });
        return own.orElse(ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader()));
    }

    /** Copies a class unchanged, except for its version. */
    private static final class NewVersion implements ClassTransform {
        @Override
        public void accept(ClassBuilder builder, ClassElement element) {
            if (!(element instanceof ClassFileVersion)) {
                builder.with(element);
            }
        }

        @Override
        public void atEnd(ClassBuilder builder) {
            builder.withVersion(NEW_VERSION, 0);
        }
    }
}
