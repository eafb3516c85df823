package dev.muster.worker.runtime.seccomp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.muster.worker.runtime.RuntimeFailure;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the compiled filters. Numbers are the kernel's: linux/audit.h, and each architecture's table of system calls. */
class SeccompCompilerTest {
    private static final int X86_64 = 0xc000003e;
    private static final int I386 = 0x40000003;
    private static final int ARM64 = 0xc00000b7;
    private static final int ARM = 0x40000028;
    private static final int PPC64LE = 0xc0000015;
    private static final int X32 = 0x40000000;

    private static final int KILL = 0;
    private static final int ALLOW = 0x7fff0000;
    private static final int EPERM = 0x00050001;
    private static final int ENOSYS = 0x00050026;

    @BeforeEach
    void needsLibseccomp() {
        assumeTrue(Libseccomp.available(), "libseccomp is not installed");
    }

    private static JsonNode json(String text) {
        try {
            return new ObjectMapper().readTree(text.replace('\'', '"'));
        } catch (JsonProcessingException e) {
            throw new AssertionError(e);
        }
    }

    /** Compiles for all architectures that a 64-bit PC runs. */
    private static BpfProgram compiled(String defaultAction, String rules) {
        return new BpfProgram(SeccompCompiler.compile(json("{'defaultAction': '" + defaultAction
                + "', 'architectures': ['SCMP_ARCH_X86_64', 'SCMP_ARCH_X86', 'SCMP_ARCH_X32'], 'syscalls': [" + rules
                + "]}")));
    }

    private static String allowed(String names) {
        return "{'names': [" + names + "], 'action': 'SCMP_ACT_ALLOW'}";
    }

    @Test
    void answersByRuleThenAsForAllOthers() {
        BpfProgram filter = compiled(
                "SCMP_ACT_ERRNO",
                allowed("'read', 'futex_waitv', 'unheard_of'")
                        + ",{'names': ['clone3'], 'action': 'SCMP_ACT_ERRNO', 'errnoRet': 38}");
        assertThat(filter.answer(X86_64, 0)).as("read").isEqualTo(ALLOW);
        assertThat(filter.answer(I386, 3)).as("read").isEqualTo(ALLOW);
        assertThat(filter.answer(X86_64, 165)).as("mount").isEqualTo(EPERM);
        assertThat(filter.answer(I386, 0)).as("restart_syscall").isEqualTo(EPERM);
        assertThat(filter.answer(X86_64, 435)).as("clone3").isEqualTo(ENOSYS);
        assertThat(filter.answer(PPC64LE, 0)).as("another architecture").isEqualTo(KILL);
    }

    @Test
    void thePrivateCallsOfArmDoNotCountAsTheNewest() {
        var filter = new BpfProgram(SeccompCompiler.compile(json("{'defaultAction': 'SCMP_ACT_ERRNO', 'architectures':"
                + " ['SCMP_ARCH_AARCH64', 'SCMP_ARCH_ARM'], 'syscalls': [" + allowed("'close_range', 'set_tls'")
                + "]}")));
        assertThat(filter.answer(ARM, 436)).as("close_range").isEqualTo(ALLOW);
        assertThat(filter.answer(ARM, 21)).as("mount").isEqualTo(EPERM);
        assertThat(filter.answer(ARM, 437)).isEqualTo(ENOSYS);
        assertThat(filter.answer(ARM64, 437)).isEqualTo(ENOSYS);
        assertThat(filter.answer(ARM, 0x0f0005)).as("set_tls").isEqualTo(ALLOW);
        assertThat(filter.answer(ARM, 0x0f0002)).as("cacheflush").isEqualTo(EPERM);
    }

    @Test
    void saysThatCallsNewerThanTheProfileDoNotExist() {
        BpfProgram filter = compiled("SCMP_ACT_ERRNO", allowed("'read', 'close_range'"));
        assertThat(filter.answer(X86_64, 436)).as("close_range").isEqualTo(ALLOW);
        for (int each : new int[] {437, 452, 5000, X32 - 1}) {
            assertThat(filter.answer(X86_64, each)).isEqualTo(ENOSYS);
            assertThat(filter.answer(I386, each)).isEqualTo(ENOSYS);
        }
        assertThat(filter.answer(X86_64, X32)).as("read of x32").isEqualTo(ALLOW);
        assertThat(filter.answer(X86_64, X32 + 165)).as("mount of x32").isEqualTo(EPERM);
        assertThat(filter.answer(X86_64, X32 + 5000)).isEqualTo(ENOSYS);
        assertThat(filter.answer(X86_64, -1)).isEqualTo(ENOSYS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"SCMP_ACT_ALLOW", "SCMP_ACT_LOG", "SCMP_ACT_TRACE"})
    void letsNewCallsPassWhereAllButAFewMay(String action) {
        BpfProgram filter = compiled(action, "{'names': ['read'], 'action': 'SCMP_ACT_ERRNO'}");
        assertThat(filter.answer(X86_64, 0)).isEqualTo(EPERM);
        assertThat(filter.answer(X86_64, 5000))
                .isEqualTo(filter.answer(X86_64, 165))
                .isGreaterThan(EPERM);
    }

    @Test
    void comparesArguments() {
        BpfProgram filter = compiled("SCMP_ACT_ERRNO", """
                {'names': ['socket'], 'action': 'SCMP_ACT_ALLOW', 'args': [
                    {'index': 0, 'value': 2, 'op': 'SCMP_CMP_EQ'}, {'index': 1, 'value': 1, 'op': 'SCMP_CMP_LE'}]},
                {'names': ['clone'], 'action': 'SCMP_ACT_ALLOW', 'args': [
                    {'index': 0, 'value': 2114060288, 'valueTwo': 0, 'op': 'SCMP_CMP_MASKED_EQ'}]},
                {'names': ['personality'], 'action': 'SCMP_ACT_ALLOW', 'args': [
                    {'index': 0, 'value': 8, 'op': 'SCMP_CMP_EQ'}, {'index': 0, 'value': 18446744073709551615, 'op': 'SCMP_CMP_EQ'}]}
                """);
        assertThat(filter.answer(X86_64, 41, 2, 1)).isEqualTo(ALLOW);
        assertThat(filter.answer(X86_64, 41, 2, 2)).isEqualTo(EPERM);
        assertThat(filter.answer(X86_64, 41, 3, 1)).isEqualTo(EPERM);
        assertThat(filter.answer(X86_64, 56, 0x11)).isEqualTo(ALLOW);
        assertThat(filter.answer(X86_64, 56, 0x20000011))
                .as("with a new PID namespace")
                .isEqualTo(EPERM);
        assertThat(filter.answer(X86_64, 135, 8))
                .as("conditions on one argument are alternatives")
                .isEqualTo(ALLOW);
        assertThat(filter.answer(X86_64, 135, -1)).isEqualTo(ALLOW);
        assertThat(filter.answer(X86_64, 135, 9)).isEqualTo(EPERM);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'defaultAction': 'SCMP_ACT_PERHAPS'}",
                "{'defaultAction': 'SCMP_ACT_ERRNO', 'architectures': ['SCMP_ARCH_PDP11']}",
                "{'defaultAction': 'SCMP_ACT_ERRNO', 'syscalls': [{'names': ['read'], 'action': 'ALLOW'}]}",
                "{'defaultAction': 'SCMP_ACT_ERRNO', 'syscalls': [{'names': ['read'], 'action': 'SCMP_ACT_ALLOW',"
                        + " 'args': [{'index': 0, 'value': 1, 'op': 'SCMP_CMP_IS'}]}]}",
                "{'defaultAction': 'SCMP_ACT_ERRNO', 'syscalls': [{'names': ['read'], 'action': 'SCMP_ACT_ALLOW',"
                        + " 'args': [{'index': 9, 'value': 1, 'op': 'SCMP_CMP_EQ'}]}]}"
            })
    void refusesWhatThereIsNot(String profile) {
        assertThatThrownBy(() -> SeccompCompiler.compile(json(profile)))
                .isInstanceOf(RuntimeFailure.class)
                .hasMessageContaining("seccomp");
    }
}
