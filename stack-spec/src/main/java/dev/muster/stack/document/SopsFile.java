package dev.muster.stack.document;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A file that SOPS has encrypted. It is recognized by its content, because people give such files any name. Pure. */
public final class SopsFile {
    /** SOPS makes a secret a third larger, and each variable about 130 bytes. */
    public static final int MAX_BYTES = 2 << 20;

    /** Begins each encrypted value, and the checksum. A file that was cut off has it too. */
    public static final String MARKER = "ENC[AES256_GCM,data:";

    private static final String BYTE_ORDER_MARK = new String("\uFEFF".getBytes(UTF_8), ISO_8859_1);
    private static final Pattern CHECKSUM_WITH_CRLF = Pattern.compile("(?m)^[ \t]*+(sops_|\")?mac\\b[^\r\n]*+\r\n");
    private static final Pattern CHECKSUM = Pattern.compile("(?m)^[ \t]*+(sops_)?mac[ =:]++ENC|\"mac\"");
    private static final Pattern INI_KEY = Pattern.compile("(?m)^(age_\\w++ ++= )(-----BEGIN.*+)");
    private static final Pattern VARIABLE = Pattern.compile("(?m)^(?:export )?(?!sops_)([\\w.-]++)=");
    private static final Pattern ONLY_DATA = Pattern.compile("\\s*+\\{\\s*+\"data\":\\s*+\"[^\"]*+\",\\s*+\"sops\":");

    /** One character for each byte, so that nothing is lost. */
    private final String text;

    private final boolean marked;

    private SopsFile(String bytes) {
        marked = bytes.startsWith(BYTE_ORDER_MARK);
        String rest = bytes.substring(marked ? BYTE_ORDER_MARK.length() : 0);
        // sops ends its own lines with LF. Before that, a CR belongs to a value that is not encrypted.
        String lines = CHECKSUM_WITH_CRLF.matcher(rest).find() ? rest.replace("\r\n", "\n") : rest;
        // sops 3.13.0 and 3.13.1 cannot read the escaped line ends that others write in INI files (getsops/sops#2188).
        text = INI_KEY.matcher(lines)
                .replaceAll(key -> Matcher.quoteReplacement(
                        key.group(1) + "\"\"\"" + key.group(2).replace("\\n", "\n") + "\"\"\""));
    }

    /** Empty if the file is not encrypted. It may be in UTF-16, as PowerShell saves the output of a command. */
    public static Optional<SopsFile> of(byte[] bytes) {
        return marked(bytes)
                .or(() -> SourceText.decode("", bytes, new Problems()).flatMap(text -> marked(text.getBytes(UTF_8))));
    }

    private static Optional<SopsFile> marked(byte[] bytes) {
        return Optional.of(new String(bytes, ISO_8859_1))
                .filter(text -> text.contains(MARKER))
                .map(SopsFile::new);
    }

    /**
     * The contents to try, as sops wrote them. A byte-order mark was added later, or it was in an env file before and is now
     * part of the first name.
     */
    public List<byte[]> contents() {
        return (marked ? Stream.of(text, BYTE_ORDER_MARK + text) : Stream.of(text))
                .map(one -> one.getBytes(ISO_8859_1))
                .toList();
    }

    /** The format as sops names it; empty if the metadata is missing. */
    public Optional<String> format(String path) {
        if (!CHECKSUM.matcher(text).find()) {
            return Optional.empty();
        }
        if (ONLY_DATA.matcher(text).lookingAt()) {
            // A JSON file whose only key is "data" looks the same, except that it always has a rule such as
            // unencrypted_suffix.
            return Optional.of(path.endsWith(".json") && text.contains("encrypted_") ? "json" : "binary");
        }
        if (text.stripLeading().startsWith("{")) {
            return Optional.of("json");
        }
        if (text.contains("\nsops_mac=")) {
            return Optional.of("dotenv");
        }
        if (hasLine("sops:")) {
            return Optional.of("yaml");
        }
        return hasLine("[sops]") ? Optional.of("ini") : Optional.empty();
    }

    private boolean hasLine(String line) {
        return text.lines().anyMatch(line::equals);
    }

    public boolean isEncryptedFor(String publicKey) {
        return text.contains(publicKey);
    }

    /** The names in an env file, which are not encrypted; empty for other formats. */
    public Set<String> variables() {
        return VARIABLE.matcher(format("").equals(Optional.of("dotenv")) ? text : "")
                .results()
                .map(found -> found.group(1))
                .collect(Collectors.toSet());
    }
}
