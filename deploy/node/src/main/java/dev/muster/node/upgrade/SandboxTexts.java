package dev.muster.node.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.muster.api.LocalAttachments;
import dev.muster.api.NetworkAttachment;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.StoredSandbox;
import dev.muster.host.AtomicFiles;
import dev.muster.net.sandbox.SandboxRecords;
import java.io.IOException;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;

/**
 * Converts the records of the containers' networks, which all releases up to 0.3.0 wrote as text: one line for each fact,
 * with a word and then URL-encoded values. A text is deleted only after its new file is complete, so a kill loses none.
 */
final class SandboxTexts {
    private static final System.Logger LOG = System.getLogger(SandboxTexts.class.getName());
    private static final String FIRST_LINE = "muster-sandbox 1\n";

    private SandboxTexts() {}

    static void convert(Path runDir) throws IOException {
        Path network = runDir.resolve("network");
        Path texts = network.resolve("sandboxes");
        if (Files.notExists(texts)) {
            return;
        }
        Path records = AtomicFiles.createDirectories(SandboxRecords.directory(network));
        try (var files = Files.list(texts)) {
            for (Path file : files.toList()) {
                String name = file.getFileName().toString();
                boolean unfinished = name.endsWith(".new") || name.endsWith("~");
                if (!unfinished) {
                    convert(file, records.resolve(name));
                }
                Files.delete(file);
            }
        }
        Files.delete(texts);
    }

    /** A damaged text does not stop the daemon: only its container loses its network, as with a damaged record. */
    private static void convert(Path text, Path record) throws IOException {
        try {
            AtomicFiles.replaceWithoutSync(
                    record, parse(new String(Files.readAllBytes(text), UTF_8)).toByteArray());
        } catch (IllegalArgumentException | IndexOutOfBoundsException | InvalidProtocolBufferException e) {
            LOG.log(System.Logger.Level.WARNING, "deleting unreadable " + text + ": " + e.getMessage());
        }
    }

    private static StoredSandbox parse(String text) throws InvalidProtocolBufferException {
        // The line of the resolver is the last one that all releases wrote.
        if (!text.startsWith(FIRST_LINE) || !text.contains("\nresolver ") || !text.endsWith("\n")) {
            throw new IllegalArgumentException("it is not a complete record of a sandbox");
        }
        var sandbox = StoredSandbox.newBuilder();
        for (String line : text.substring(FIRST_LINE.length()).lines().toList()) {
            var words = Arrays.stream(line.split(" ", -1))
                    .map(word -> URLDecoder.decode(word, UTF_8))
                    .toList();
            set(sandbox, words.getFirst(), words.subList(1, words.size()));
        }
        // Before 0.1.0, the links were always in this order, and were not written.
        if (sandbox.getLinksCount() == 0) {
            sandbox.getAttachmentsList().forEach(attachment -> sandbox.addLinks(attachment.getNetworkId()));
            if (!sandbox.getEgressAddress().isEmpty()) {
                sandbox.addLinks("egress");
            }
        }
        return sandbox.build();
    }

    private static void set(StoredSandbox.Builder sandbox, String keyword, List<String> values)
            throws InvalidProtocolBufferException {
        switch (keyword) {
            case "id" -> sandbox.setId(values.get(0));
            case "hostname" -> sandbox.setHostname(values.get(0));
            case "attachment" ->
                sandbox.addAttachments(NetworkAttachment.newBuilder()
                        .setNetworkId(values.get(0))
                        .setAddress(values.get(1))
                        .addAllAliases(values.subList(2, values.size())));
            case "wanted-port" -> sandbox.addWantedPorts(port(values));
            case "port" -> sandbox.addHostPorts(port(values));
            case "dns-servers" -> sandbox.addAllDnsServers(values);
            case "dns-search" -> sandbox.addAllDnsSearch(values);
            case "dns-options" -> sandbox.addAllDnsOptions(values);
            case "wants-egress" -> sandbox.setWantsEgress(Boolean.parseBoolean(values.get(0)));
            case "egress" -> sandbox.setEgressAddress(values.get(0));
            case "resolver" ->
                sandbox.setDnsUdpPort(Integer.parseInt(values.get(0))).setDnsTcpPort(Integer.parseInt(values.get(1)));
            case "links" -> sandbox.addAllLinks(values);
            case "local" ->
                sandbox.setLocal(LocalAttachments.parseFrom(Base64.getDecoder().decode(values.get(0))));
            case "zones" -> sandbox.setZones(true);
            default -> throw new IllegalArgumentException("it has the unknown line \"" + keyword + "\"");
        }
    }

    /** The first development build wrote no host address. */
    private static PortConfig port(List<String> values) {
        return PortConfig.newBuilder()
                .setName(values.get(0))
                .setProtocol(PortProtocol.valueOf(values.get(1)))
                .setTargetPort(Integer.parseInt(values.get(2)))
                .setPublishedPort(Integer.parseInt(values.get(3)))
                .setPublishMode(PublishMode.valueOf(values.get(4)))
                .setHostIp(values.size() > 5 ? values.get(5) : "")
                .build();
    }
}
