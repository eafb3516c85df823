package dev.muster.manager.dashboard.form;

import dev.muster.api.FileTarget;
import dev.muster.api.Mount;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.PortConfig;
import dev.muster.api.PortProtocol;
import dev.muster.api.PublishMode;
import dev.muster.api.network.PortAddresses;
import dev.muster.stack.grammar.ByteSize;
import dev.muster.stack.grammar.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/** Writes ports, mounts, files and networks as the command's flags take them. An instance writes one value. */
final class FlagValues {
    private final List<String> fields = new ArrayList<>();

    private FlagValues() {}

    /** Leaves an empty value out. */
    private FlagValues add(String key, String value) {
        String field = key + "=" + value;
        if (!value.isEmpty()) {
            fields.add(field.contains(",") || field.contains("\"") ? '"' + field.replace("\"", "\"\"") + '"' : field);
        }
        return this;
    }

    private FlagValues addIf(boolean wanted, String key, String value) {
        return wanted ? add(key, value) : this;
    }

    private String text() {
        return String.join(",", fields);
    }

    static String port(PortConfig port) {
        String protocol = Vocabulary.PORT_PROTOCOL.word(port.getProtocol());
        boolean tcp = port.getProtocol() == PortProtocol.PROTOCOL_TCP;
        boolean published = port.getPublishedPort() > 0;
        if (published && port.getPublishMode() == PublishMode.PUBLISH_INGRESS && !port.getPreferLocal()) {
            return PortAddresses.prefix(port) + port.getPublishedPort() + ":" + port.getTargetPort()
                    + (tcp ? "" : "/" + protocol);
        }
        return new FlagValues()
                .addIf(published, "published", Integer.toString(port.getPublishedPort()))
                .add("target", Integer.toString(port.getTargetPort()))
                .addIf(!tcp, "protocol", protocol)
                .add("mode", Vocabulary.PUBLISH_MODE.word(port.getPublishMode()))
                .add("host_ip", port.getHostIp())
                .addIf(port.getPreferLocal(), "prefer", "local")
                .text();
    }

    static String file(String source, FileTarget file) {
        var value = new FlagValues()
                .add("source", source)
                .addIf(!file.getName().equals(source), "target", file.getName())
                .addIf(!file.getUid().equals("0"), "uid", file.getUid())
                .addIf(!file.getGid().equals("0"), "gid", file.getGid())
                .addIf(file.getMode() != 0444, "mode", "%04o".formatted(file.getMode()));
        return value.fields.size() == 1 ? source : value.text();
    }

    static String network(String name, NetworkAttachmentConfig network) {
        var value = new FlagValues().add("name", name);
        network.getAliasesList().forEach(alias -> value.add("alias", alias));
        return value.fields.size() == 1 ? name : value.text();
    }

    /** The values of driver options may be passwords, and are left out. */
    static String mount(Mount mount, Edit edit) {
        var bind = mount.getBind();
        var volume = mount.getVolume();
        var tmpfs = mount.getTmpfs();
        var value = new FlagValues()
                .add("type", Vocabulary.MOUNT_TYPE.word(mount.getType()))
                .add("source", mount.getSource())
                .add("target", mount.getTarget())
                .addIf(mount.getReadOnly(), "readonly", "true")
                .add("consistency", mount.getConsistency())
                .add("image-subpath", mount.getImageSubpath())
                .add("bind-propagation", bind.getPropagation())
                .addIf(bind.getCreateMountpoint(), "bind-create-src", "true")
                .addIf(bind.getNonRecursive(), "bind-recursive", "disabled")
                .addIf(bind.getReadOnlyNonRecursive(), "bind-recursive", "writable")
                .addIf(bind.getReadOnlyForceRecursive(), "bind-recursive", "readonly")
                .addIf(tmpfs.getSizeBytes() > 0, "tmpfs-size", ByteSize.format(tmpfs.getSizeBytes()))
                .addIf(tmpfs.getMode() > 0, "tmpfs-mode", Integer.toOctalString(tmpfs.getMode()))
                .addIf(volume.getNoCopy(), "volume-nocopy", "true")
                .add("volume-subpath", volume.getSubpath())
                .add("volume-driver", volume.getDriver().getName());
        new TreeMap<>(volume.getLabelsMap()).forEach((key, text) -> value.add("volume-label", key + "=" + text));
        for (String option : new TreeSet<>(volume.getDriver().getOptionsMap().keySet())) {
            value.add("volume-opt", option + "=VALUE");
            edit.notes.add("The volume's options keep their values. In the command, put them in place of VALUE.");
        }
        if (tmpfs.getOptionsCount() > 0) {
            edit.notes.add("The tmpfs keeps its options. The command has no flag for them, and would remove them.");
        }
        return value.text();
    }
}
