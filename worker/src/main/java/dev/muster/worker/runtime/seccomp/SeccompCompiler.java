package dev.muster.worker.runtime.seccomp;

import com.fasterxml.jackson.databind.JsonNode;
import dev.muster.api.text.LetterCase;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.runtime.seccomp.Libseccomp.Condition;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;

/**
 * Compiles a seccomp profile from an OCI spec into a program for the kernel: an array of struct sock_filter.
 *
 * <p>libseccomp translates the profile. As in runc, the program starts with instructions that answer ENOSYS to system
 * calls newer than all those in the profile. Programs then assume an older kernel and work without the call, whereas
 * the profile's EPERM would stop them.
 */
final class SeccompCompiler {
    private static final int EPERM = 1;
    private static final int ENOSYS = 38;

    /** Actions of linux/seccomp.h; a value may be in the lower half. */
    private static final int ERRNO = 0x00050000;

    private static final int TRACE = 0x7ff00000;

    private static final Map<String, Integer> PLAIN_ACTIONS = Map.of(
            "KILL", 0,
            "KILL_THREAD", 0,
            "KILL_PROCESS", 0x80000000,
            "TRAP", 0x00030000,
            "NOTIFY", 0x7fc00000,
            "LOG", 0x7ffc0000,
            "ALLOW", 0x7fff0000);

    /** In the order of enum scmp_compare, which begins with 1. */
    private static final List<String> OPERATORS = List.of("NE", "LT", "LE", "EQ", "GE", "GT", "MASKED_EQ");

    /** AUDIT_ARCH_X86_64. The kernel uses it for x32 too, whose call numbers start at {@link #X32_NUMBERS}. */
    private static final int X86_64 = 0xc000003e;

    private static final int X32 = 0x4000003e;
    private static final int X32_NUMBERS = 0x40000000;

    /** AUDIT_ARCH_ARM. Its private calls, such as set_tls, are old, but have numbers far above all others. */
    private static final int ARM = 0x40000028;

    private static final int ARM_PRIVATE_NUMBERS = 0x0f0000;

    /** Instructions of linux/filter.h: load a word, jump if equal or (unsigned) greater, return. */
    private static final short LOAD = 0x20;

    private static final short EQUAL = 0x15;
    private static final short GREATER = 0x25;
    private static final short RETURN = 0x06;

    /** Field offsets in struct seccomp_data. */
    private static final int NUMBER = 0;

    private static final int ARCHITECTURE = 4;

    private static final int INSTRUCTION_BYTES = 8;
    private static final int INSTRUCTIONS_PER_ARCHITECTURE = 6;

    private SeccompCompiler() {}

    static byte[] compile(JsonNode profile) {
        int otherwise = action(
                profile.path("defaultAction"), profile.path("defaultErrnoRet").asInt(EPERM));
        List<JsonNode> rules = profile.path("syscalls").valueStream().toList();
        Map<Integer, Integer> newest = new TreeMap<>();
        try (var filter = new Libseccomp(otherwise)) {
            for (JsonNode each : profile.path("architectures")) {
                int architecture = Libseccomp.architecture(LetterCase.lower(word(each, "SCMP_ARCH_")));
                filter.add(architecture);
                newest(architecture, rules).ifPresent(number -> newest.put(architecture, number));
            }
            for (JsonNode rule : rules) {
                int action = action(rule.path("action"), rule.path("errnoRet").asInt(EPERM));
                // libseccomp refuses rules whose action is the default action.
                if (action != otherwise) {
                    add(filter, action, rule);
                }
            }
            byte[] program = filter.export();
            // The actions from TRACE on let calls through, or leave the answer to a tracer.
            return otherwise < TRACE ? joined(unknownCalls(newest), program) : program;
        }
    }

    private static void add(Libseccomp filter, int action, JsonNode rule) {
        List<Condition> conditions = new ArrayList<>();
        rule.path("args").forEach(each -> conditions.add(condition(each)));
        boolean repeated =
                conditions.stream().mapToInt(Condition::argument).distinct().count() < conditions.size();
        for (JsonNode name : rule.path("names")) {
            if (repeated) {
                // As in runc: several conditions on one argument are alternatives.
                conditions.forEach(each -> filter.add(action, name.asText(), List.of(each)));
            } else {
                filter.add(action, name.asText(), conditions);
            }
        }
    }

    private static Condition condition(JsonNode argument) {
        String operator = word(argument.path("op"), "SCMP_CMP_");
        if (!OPERATORS.contains(operator)) {
            throw invalid("comparison", argument.path("op"));
        }
        return new Condition(
                argument.path("index").asInt(),
                OPERATORS.indexOf(operator) + 1,
                argument.path("value").bigIntegerValue().longValue(),
                argument.path("valueTwo").bigIntegerValue().longValue());
    }

    private static int action(JsonNode name, int value) {
        String action = word(name, "SCMP_ACT_");
        return switch (action) {
            case "ERRNO" -> ERRNO | value;
            case "TRACE" -> TRACE | value;
            default -> {
                Integer plain = PLAIN_ACTIONS.get(action);
                if (plain == null) {
                    throw invalid("action", name);
                }
                yield plain;
            }
        };
    }

    private static String word(JsonNode name, String prefix) {
        return name.asText().startsWith(prefix) ? name.asText().substring(prefix.length()) : "";
    }

    private static RuntimeFailure invalid(String what, JsonNode name) {
        return RuntimeFailure.invalid("the seccomp profile has an unknown " + what + ": '" + name.asText() + "'");
    }

    private static OptionalInt newest(int architecture, List<JsonNode> rules) {
        return rules.stream()
                .flatMap(rule -> rule.path("names").valueStream())
                .mapToInt(name -> Libseccomp.number(architecture, name.asText()))
                .filter(number -> number >= 0 && Integer.compareUnsigned(number, lastInSequence(architecture)) <= 0)
                .max();
    }

    /** The highest (unsigned) number up to which a higher number means a newer call. */
    private static int lastInSequence(int architecture) {
        return switch (architecture) {
            case X86_64 -> X32_NUMBERS - 1;
            case ARM -> ARM_PRIVATE_NUMBERS - 1;
            default -> -1;
        };
    }

    /** Instructions that answer ENOSYS to newer system calls. All other calls continue after these instructions. */
    private static byte[] unknownCalls(Map<Integer, Integer> newest) {
        ByteBuffer program = ByteBuffer.allocate(newest.size() * INSTRUCTIONS_PER_ARCHITECTURE * INSTRUCTION_BYTES)
                .order(ByteOrder.nativeOrder());
        newest.forEach((architecture, number) -> {
            instruction(program, LOAD, 0, 0, ARCHITECTURE);
            instruction(program, EQUAL, 0, 4, architecture == X32 ? X86_64 : architecture);
            instruction(program, LOAD, 0, 0, NUMBER);
            instruction(program, GREATER, 2, 0, lastInSequence(architecture));
            instruction(program, GREATER, 0, 1, number);
            instruction(program, RETURN, 0, 0, ERRNO | ENOSYS);
        });
        return program.array();
    }

    /** The jumps give the number of instructions to skip if the comparison is true, and if it is false. */
    private static void instruction(ByteBuffer program, short code, int ifTrue, int ifFalse, int operand) {
        program.putShort(code).put((byte) ifTrue).put((byte) ifFalse).putInt(operand);
    }

    private static byte[] joined(byte[] first, byte[] second) {
        return ByteBuffer.allocate(first.length + second.length)
                .put(first)
                .put(second)
                .array();
    }
}
