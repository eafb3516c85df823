package dev.muster.packaging.contents;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Writes {@code sbom.cdx.json} and {@code THIRD-PARTY-NOTICES.txt} into the folder of a package. */
public final class ContentsMain {

    private ContentsMain() {}

    /** Arguments: the folder, the package's name and version, and the CycloneDX file in which Maven lists all libraries. */
    public static void main(String[] arguments) throws IOException {
        var root = Path.of(arguments[0]);
        var json = new ObjectMapper();
        var libraries = json.readTree(Path.of(arguments[3]).toFile());
        var components = Components.in(root, libraries);
        Files.writeString(
                root.resolve("sbom.cdx.json"),
                Sbom.of(arguments[1], arguments[2], components, libraries).toPrettyString() + "\n");
        Files.writeString(
                root.resolve("THIRD-PARTY-NOTICES.txt"),
                Notices.of(components, Files.readString(root.resolve("LICENSE"))));
    }
}
