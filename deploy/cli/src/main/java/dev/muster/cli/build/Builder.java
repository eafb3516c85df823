package dev.muster.cli.build;

import dev.muster.api.image.ImageReference;
import dev.muster.stack.convert.ImageBuild;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A program that builds images. A failure of the program is a {@link CommandFailure}. */
sealed interface Builder permits Buildah, Buildx {

    /** As users call it. */
    String name();

    /** Builds with the layer cache. The builder keeps the image under the names, for the FROM of later builds. */
    BuiltImage.Variant build(ImageBuild build, String platform, List<ImageReference> names) throws IOException;

    /** Returns the digest that the image has in the registry. */
    String push(BuiltImage image, ImageReference name) throws IOException;

    /** Adds the options for the secrets that are in no file, and returns the variables that carry them. */
    static Map<String, String> passSecrets(ImageBuild build, List<String> line) {
        Map<String, String> variables = new HashMap<>();
        build.secrets().forEach((id, content) -> {
            String variable = "MUSTER_BUILD_SECRET_" + variables.size();
            variables.put(variable, content);
            line.add("--secret=id=" + id + ",env=" + variable);
        });
        return variables;
    }
}
