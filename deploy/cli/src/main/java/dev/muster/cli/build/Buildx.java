package dev.muster.cli.build;

import dev.muster.api.image.ImageReference;
import dev.muster.cli.console.Console;
import dev.muster.cli.json.Json;
import dev.muster.stack.convert.ImageBuild;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Builds with {@code docker buildx}, and its current builder. */
record Buildx(String docker, Workspace workspace, Console console) implements Builder {

    @Override
    public String name() {
        return "docker buildx";
    }

    @Override
    public BuiltImage.Variant build(ImageBuild build, String platform, List<ImageReference> names) throws IOException {
        BuildFlags.LIMITS.stream()
                .filter(limit -> !build.values(limit).isEmpty())
                .forEach(limit -> console.warn("WARNING: --" + limit + " has no effect with docker buildx"));
        Path idFile = workspace.file("id");
        Path archive = workspace.file("image.tar");
        var options = new ArrayList<>(List.of("--platform=" + platform, "--iidfile=" + idFile));
        // The default driver writes no archives: it can only put the image into Docker's store.
        boolean stores = workspace
                .output(docker, "buildx", "inspect")
                .lines()
                .anyMatch(line -> line.matches("Driver:\\s+docker"));
        if (stores) {
            names.forEach(name -> options.add("--tag=" + name));
        }
        options.add(stores ? "--load" : "--output=type=docker,dest=" + archive);
        run(build, options);
        String id = Files.readString(idFile).strip();
        if (stores) {
            workspace.output(docker, "save", "--output=" + archive, id);
        }
        return new BuiltImage.Variant(id, archive);
    }

    /** Buildx pushes only as the end of a build. This one takes all steps from the cache. */
    @Override
    public String push(BuiltImage image, ImageReference name) throws IOException {
        Path metadata = workspace.file("metadata.json");
        run(
                image.build(),
                List.of(
                        "--platform=" + String.join(",", image.variants().keySet()),
                        "--no-cache=false",
                        "--pull=false",
                        "--push",
                        "--tag=" + name,
                        "--metadata-file=" + metadata));
        return Json.read(Files.readString(metadata)).text("containerimage.digest");
    }

    private void run(ImageBuild build, List<String> options) throws IOException {
        var line = new ArrayList<>(List.of(docker, "buildx", "build"));
        build.options().forEach(option -> line.add(option.word()));
        line.addAll(options);
        if (!build.inline().isEmpty()) {
            line.add("--file=" + workspace.write("Dockerfile", build.inline()));
        } else if (!build.dockerfile().isEmpty()) {
            line.add("--file=" + build.dockerfile());
        }
        Map<String, String> variables = Builder.passSecrets(build, line);
        // Attestations hold the time of the build, so every build would have a new digest.
        variables.put("BUILDX_NO_DEFAULT_ATTESTATIONS", "1");
        line.add(build.context());
        workspace.show(line, variables);
    }
}
