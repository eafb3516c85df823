package dev.muster.worker.runtime.oci;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.muster.api.ContainerSpec;
import dev.muster.api.container.ProcessRules;
import dev.muster.worker.runtime.ContainerPlan;
import dev.muster.worker.runtime.ImageConfig;
import dev.muster.worker.runtime.RuntimeFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The process part of a spec: command, user, environment, limits and capabilities. */
public final class OciProcess {

    static final String INIT_IN_CONTAINER = "/sbin/docker-init";
    private static final String DEFAULT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    private OciProcess() {}

    static ObjectNode of(
            ContainerPlan plan,
            ContainerUser user,
            List<String> deviceEnv,
            List<String> capabilities,
            HostFeatures host) {
        ContainerSpec spec = plan.spec().toBuilder().addAllEnv(deviceEnv).build();
        ObjectNode process = JsonNodeFactory.instance.objectNode();
        process.put("terminal", spec.getTty());
        process.set("user", user(user));
        process.set("args", strings(arguments(spec, plan.image().config())));
        process.set("env", strings(environment(spec, plan.image().config(), plan.hostname())));
        process.put("cwd", directory(spec, plan.image().config()));
        ObjectNode sets = process.putObject("capabilities");
        for (String set : List.of("bounding", "effective", "permitted")) {
            sets.set(set, strings(capabilities));
        }
        process.set("rlimits", Ulimits.of(spec.getUlimitsList(), host.openFilesLimit()));
        if (!spec.getPrivileges().getApparmorDisabled() && !spec.getPrivileged()) {
            host.appArmorProfile().ifPresent(each -> process.put("apparmorProfile", each));
        }
        process.put("noNewPrivileges", spec.getPrivileges().getNoNewPrivileges());
        // Always set it. Otherwise it would be inherited from containerd, which protects itself.
        process.put("oomScoreAdj", oomScore(spec.getOomScoreAdj()));
        return process;
    }

    static ObjectNode user(ContainerUser user) {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("uid", user.uid());
        node.put("gid", user.gid());
        ArrayNode groups = node.putArray("additionalGids");
        user.groups().forEach(groups::add);
        return node;
    }

    /** Means that the image's entrypoint is removed without a replacement. */
    private static final List<String> NO_ENTRYPOINT = List.of("");

    /** Entrypoint and command as Docker combines them: a new entrypoint also drops the image's command. */
    public static List<String> arguments(ContainerSpec spec, ImageConfig image) {
        var command = command(spec, image);
        if (command.isEmpty()) {
            throw RuntimeFailure.invalid(
                    spec.getCommandCount() > 0
                            ? "no command specified: without the image's entrypoint, the service must specify a command"
                            : "no command specified: the image has neither entrypoint nor command, so the service"
                                    + " must specify one");
        }
        return spec.getInit()
                ? Stream.concat(Stream.of(INIT_IN_CONTAINER, "--"), command.stream())
                        .toList()
                : command;
    }

    /** The same without an init process. Empty if neither the spec nor the image has one. */
    public static List<String> command(ContainerSpec spec, ImageConfig image) {
        List<String> result = new ArrayList<>();
        if (spec.getCommandCount() > 0) {
            if (!spec.getCommandList().equals(NO_ENTRYPOINT)) {
                result.addAll(spec.getCommandList());
            }
            result.addAll(spec.getArgsList());
        } else {
            result.addAll(image.entrypoint());
            result.addAll(spec.getArgsCount() > 0 ? spec.getArgsList() : image.cmd());
        }
        return result;
    }

    /** Defaults, then the image's variables, then the spec's. A name without "=" removes the variable. */
    public static List<String> environment(ContainerSpec spec, ImageConfig image, String hostname) {
        Map<String, String> result = new LinkedHashMap<>();
        setVariable(result, "PATH=" + DEFAULT_PATH);
        setVariable(result, "HOSTNAME=" + hostname);
        if (spec.getTty()) {
            setVariable(result, "TERM=xterm");
        }
        List<String> all = new ArrayList<>(image.env());
        all.addAll(spec.getEnvList());
        for (String entry : all) {
            refuse(ProcessRules.problemOfVariable(entry));
            setVariable(result, entry);
        }
        return List.copyOf(result.values());
    }

    /** Stores {@code NAME=VALUE} under its name. A name alone removes the variable. */
    static void setVariable(Map<String, String> environment, String entry) {
        int equals = entry.indexOf('=');
        if (equals < 0) {
            environment.remove(entry);
        } else {
            environment.put(entry.substring(0, equals), entry);
        }
    }

    private static String directory(ContainerSpec spec, ImageConfig image) {
        String wanted = spec.getDir().isEmpty() ? image.workingDir() : spec.getDir();
        if (wanted.isEmpty()) {
            return "/";
        }
        refuse(ProcessRules.problemOfDirectory(wanted));
        return wanted;
    }

    private static long oomScore(long wanted) {
        refuse(ProcessRules.problemOfOomScore(wanted));
        return wanted;
    }

    static void refuse(Optional<String> problem) {
        problem.ifPresent(text -> {
            throw RuntimeFailure.invalid(text);
        });
    }

    static ArrayNode strings(Iterable<String> values) {
        ArrayNode node = JsonNodeFactory.instance.arrayNode();
        values.forEach(node::add);
        return node;
    }
}
