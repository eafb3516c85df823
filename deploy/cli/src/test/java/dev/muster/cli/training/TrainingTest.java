package dev.muster.cli.training;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LocalVariable;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrainingTest {

    @TempDir
    private Path directory;

    /** The larger of two numbers, as javac 5 would have compiled it: a branch, and no stack map. */
    private static byte[] oldClass() {
        return ClassFile.of(ClassFile.StackMapsOption.DROP_STACK_MAPS)
                .build(
                        ClassDesc.of("old.Larger"),
                        builder -> builder.withVersion(49, 0)
                                .withFlags(AccessFlag.PUBLIC)
                                .withMethodBody(
                                        "of",
                                        MethodTypeDesc.of(
                                                ConstantDescs.CD_int, ConstantDescs.CD_int, ConstantDescs.CD_int),
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                        code -> code.iload(0)
                                                .iload(1)
                                                .ifThenElse(
                                                        java.lang.classfile.Opcode.IF_ICMPGT,
                                                        larger ->
                                                                larger.iload(0).ireturn(),
                                                        other -> other.iload(1).ireturn())));
    }

    private Path jar(String name, String entry, byte[] content) throws IOException {
        Path jar = directory.resolve(name);
        try (OutputStream file = Files.newOutputStream(jar);
                JarOutputStream out = new JarOutputStream(file)) {
            out.putNextEntry(new JarEntry(entry));
            out.write(content);
            out.closeEntry();
        }
        return jar;
    }

    @Test
    void givesOldClassesStackMapsAndKeepsWhatTheyDo() throws Exception {
        Path old = jar("old.jar", "old/Larger.class", oldClass());
        Path target = Files.createDirectory(directory.resolve("target"));
        UpgradeMain.main(new String[] {target.toString(), old.toString()});
        Path upgraded = target.resolve("old.jar");
        try (JarFile file = new JarFile(upgraded.toFile())) {
            byte[] bytes =
                    file.getInputStream(file.getEntry("old/Larger.class")).readAllBytes();
            assertThat(ClassFile.of().parse(bytes).majorVersion()).isEqualTo(52);
        }
        try (var loader = new URLClassLoader(new URL[] {upgraded.toUri().toURL()})) {
            var of = loader.loadClass("old.Larger").getMethod("of", int.class, int.class);
            assertThat(of.invoke(null, 3, 5)).isEqualTo(5);
            assertThat(of.invoke(null, 7, 5)).isEqualTo(7);
        }
    }

    @Test
    void leavesJarsWithoutOldClassesAlone() throws IOException {
        Path fresh = jar("new.jar", "a.txt", new byte[] {1});
        Path target = Files.createDirectory(directory.resolve("target"));
        UpgradeMain.main(new String[] {target.toString(), fresh.toString()});
        assertThat(target).isEmptyDirectory();
    }

    @Test
    void packsWhatThisMachineCanUseWithoutCompression() throws IOException {
        Path old = jar("old.jar", "old/Larger.class", oldClass());
        Path ours = jar("ours.jar", "META-INF/native/lib_x86_64.so", new byte[] {1});
        Path others = jar("others.jar", "META-INF/native/lib_aarch_64.so", new byte[] {1});
        Path target = Files.createDirectory(directory.resolve("target"));
        PackMain.main(new String[] {target.toString(), "_x86_64", old.toString(), ours.toString(), others.toString()});
        assertThat(target.toFile().list()).containsExactly("old.jar");
        assertThat(directory.resolve("native").toFile().list()).containsExactly("lib_x86_64.so");
        try (JarFile file = new JarFile(target.resolve("old.jar").toFile())) {
            JarEntry entry = file.getJarEntry("old/Larger.class");
            assertThat(entry.getMethod()).isEqualTo(ZipEntry.STORED);
            assertThat(ClassFile.of()
                            .parse(file.getInputStream(entry).readAllBytes())
                            .majorVersion())
                    .isEqualTo(52);
        }
    }

    @Test
    void theTrainingsCommandsAllEndAsTheyShould() {
        assertThatCode(() -> TrainingMain.main(new String[0])).doesNotThrowAnyException();
    }

    @Test
    void takesNamesOfLocalVariablesAwayAndNothingElse() throws Exception {
        byte[] named = ClassFile.of()
                .build(
                        ClassDesc.of("named.Twice"),
                        builder -> builder.withFlags(AccessFlag.PUBLIC)
                                .withMethodBody(
                                        "of",
                                        MethodTypeDesc.of(ConstantDescs.CD_long, ConstantDescs.CD_long),
                                        ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC,
                                        code -> code.localVariable(
                                                        0,
                                                        "number",
                                                        ConstantDescs.CD_long,
                                                        code.startLabel(),
                                                        code.endLabel())
                                                .lineNumber(7)
                                                .lload(0)
                                                .loadConstant(2L)
                                                .lmul()
                                                .lreturn()));
        byte[] plain = LocalNames.removedFrom(named);
        assertThat(attributesOfCode(named)).containsExactlyInAnyOrder("LineNumberTable", "LocalVariableTable");
        assertThat(attributesOfCode(plain)).containsExactly("LineNumberTable");
        Path jar = jar("named.jar", "named/Twice.class", plain);
        try (var loader = new URLClassLoader(new URL[] {jar.toUri().toURL()})) {
            assertThat(loader.loadClass("named.Twice")
                            .getMethod("of", long.class)
                            .invoke(null, 21L))
                    .isEqualTo(42L);
        }
        assertThat(LocalNames.removedFrom(plain)).isEqualTo(plain);
    }

    private static List<String> attributesOfCode(byte[] compiled) {
        return ClassFile.of()
                .parse(compiled)
                .methods()
                .getFirst()
                .code()
                .orElseThrow()
                .elementStream()
                .filter(element -> element instanceof LineNumber || element instanceof LocalVariable)
                .map(element -> element instanceof LineNumber ? "LineNumberTable" : "LocalVariableTable")
                .toList();
    }
}
