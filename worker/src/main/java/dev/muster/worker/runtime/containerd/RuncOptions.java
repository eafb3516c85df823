package dev.muster.worker.runtime.containerd;

import com.google.protobuf.Any;
import dev.muster.api.ContainerSpec;
import dev.muster.containerd.runc.Options;
import dev.muster.host.ResourceText;
import dev.muster.host.SearchPath;
import dev.muster.worker.runtime.RuntimeFailure;
import dev.muster.worker.script.InstalledScript;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The options that tell containers' shims about the {@link OciRuntime}. Immutable. */
record RuncOptions(Choice usual, Choice withHooks, List<InstalledScript> scripts) {
    private static final String TYPE = "containerd.runc.v1.Options";

    /** The options for one program. */
    record Choice(String program, Any standard, Any openStdin) {}

    static RuncOptions prepare(ContainerdConfig config, OciRuntime runtime) {
        List<InstalledScript> scripts = new ArrayList<>();
        Choice usual = choice(config, runtime.program(), scripts);
        String forHooks = runtime.programForHooks();
        return new RuncOptions(
                usual, forHooks.equals(usual.program()) ? usual : choice(config, forHooks, scripts), scripts);
    }

    private static Choice choice(ContainerdConfig config, String program, List<InstalledScript> scripts) {
        boolean runc = program.equals(OciRuntime.RUNC);
        // Keep the runtime's state beside containerd's, or two containerds on one machine would share it.
        Options.Builder own = Options.newBuilder().setRoot(config.runtimeState().toString());
        return new Choice(
                program,
                any(own.setBinaryName(runc ? program : script(config, program, "runtime.sh", scripts))),
                any(own.setBinaryName(script(config, program, "open-stdin.sh", scripts))));
    }

    /**
     * Puts a script into the data directory, since run directories are often mounted noexec. Each runtime has its own
     * script, because containers keep the runtime that created them even if another is chosen later.
     */
    private static String script(ContainerdConfig config, String runtime, String name, List<InstalledScript> scripts) {
        Path script = config.dataDir().resolve(Path.of(runtime).getFileName() + "-" + name);
        scripts.add(InstalledScript.of(
                script,
                ResourceText.of(RuncOptions.class, name)
                        .replace("@RUNTIME@", runtime)
                        .replace("@INPUTS@", InputPipes.directory(config).toString())));
        return script.toString();
    }

    private static Any any(Options.Builder options) {
        return Any.newBuilder()
                .setTypeUrl(TYPE)
                .setValue(options.build().toByteString())
                .build();
    }

    /** The program that a container with these options uses. */
    static String program(Any options) {
        try {
            var name = Options.parseFrom(options.getValue()).getBinaryName();
            return name.isEmpty() ? OciRuntime.RUNC : name;
        } catch (IOException e) {
            throw RuntimeFailure.internal("cannot read a container's options", e);
        }
    }

    /** The options for a container. A terminal stays open by itself; any other open standard input needs a script. */
    Any of(ContainerSpec spec, boolean hooks) {
        Choice choice = hooks ? withHooks : usual;
        if (!choice.equals(usual)
                && SearchPath.ofProcess().find(choice.program()).isEmpty()) {
            throw RuntimeFailure.invalid(
                    "the container's devices have hooks, which need runc: install it on this node");
        }
        try {
            for (InstalledScript script : scripts) {
                var _ = script.require();
            }
        } catch (IOException e) {
            throw new RuntimeFailure(
                    RuntimeFailure.Kind.UNAVAILABLE,
                    "a script of the OCI runtime cannot be written: " + e.getMessage(),
                    e);
        }
        return spec.getOpenStdin() && !spec.getTty() ? choice.openStdin() : choice.standard();
    }
}
