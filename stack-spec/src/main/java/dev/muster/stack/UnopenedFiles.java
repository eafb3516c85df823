package dev.muster.stack;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import dev.muster.api.DecryptFileRequest;
import dev.muster.api.DecryptFileResponse;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.SopsFile;
import dev.muster.stack.load.Variables;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The encrypted files in {@code stack config}, which asks no cluster. An env file counts as empty, and a secret as one byte. */
final class UnopenedFiles implements Decryption.Decrypter {
    static final String NOTE = "the file is encrypted, so its variables are not set here: a deploy decrypts it";

    private final Set<String> envFiles = new TreeSet<>();
    private final Set<String> names = new TreeSet<>();

    @Override
    public DecryptFileResponse decrypt(DecryptFileRequest.Builder request) {
        if (!request.getSecret().isEmpty()) {
            return DecryptFileResponse.newBuilder()
                    .setContent(ByteString.copyFrom(new byte[1]))
                    .build();
        }
        envFiles.add(request.getPath());
        SopsFile.of(request.getContent().toByteArray()).ifPresent(file -> names.addAll(file.variables()));
        return DecryptFileResponse.getDefaultInstance();
    }

    Set<String> envFiles() {
        return envFiles;
    }

    /** Gives the encrypted variables some value, because a secret may take its content from one. */
    Variables withPlaceholders(Variables variables) {
        var lines = names.stream()
                .map(name -> name + "=x\n")
                .collect(Collectors.joining())
                .getBytes(UTF_8);
        return names.isEmpty()
                ? variables
                : variables.with(List.of(""), (_, _) -> lines, new Problems(), new Problems());
    }
}
