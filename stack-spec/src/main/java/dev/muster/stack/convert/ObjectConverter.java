package dev.muster.stack.convert;

import com.google.protobuf.ByteString;
import dev.muster.api.ConfigSpec;
import dev.muster.api.Driver;
import dev.muster.api.Ipam;
import dev.muster.api.IpamConfig;
import dev.muster.api.NamedFile;
import dev.muster.api.NetworkSpec;
import dev.muster.api.SecretSpec;
import dev.muster.api.network.DualStack;
import dev.muster.api.network.NetworkFeatures;
import dev.muster.api.text.FileText;
import dev.muster.stack.document.Problem;
import dev.muster.stack.document.Problems;
import dev.muster.stack.document.Value;
import dev.muster.stack.load.LoadContext;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;

/** Converts the networks, secrets and configs of a stack; the contents of secrets and configs come from their files. */
final class ObjectConverter {

    /** More than any secret or config may hold; the cluster has the exact limits. */
    private static final int MAX_BYTES = 1_024_000;

    private static final String OVERLAY = "overlay";

    private final Namespace namespace;
    private final LoadContext context;
    private final Problems problems;
    private final List<String> warnings;

    ObjectConverter(Namespace namespace, LoadContext context) {
        this.namespace = namespace;
        this.context = context;
        this.problems = context.problems();
        this.warnings = context.warnings();
    }

    NetworkSpec network(String name, Value.Mapping entry) {
        NetworkSpec.Builder network = NetworkSpec.newBuilder()
                .setAnnotations(namespace.annotations(name, entry))
                .setInternal(entry.flag("internal"))
                .setAttachable(entry.flag("attachable"));
        Driver.Builder driver = Driver.newBuilder().setName(OVERLAY);
        entry.scalar("driver").filter(other -> !other.text().isEmpty()).ifPresent(other -> {
            driver.setName(other.text());
            if (!other.text().equals(OVERLAY)) {
                String message = "network " + name + ": services cannot use a " + other.text() + " network";
                problems.add(
                        other.at(),
                        message,
                        other.text().equals("macvlan")
                                ? "create it with `muster network create --scope swarm`, and declare it with"
                                        + " external: true"
                                : "they need an overlay network: remove the driver line");
            }
        });
        network.setDriver(driver.putAllOptions(entry.part("driver_opts").texts()));
        entry.mapping("ipam").ifPresent(ipam -> network.setIpam(ipam(ipam)));
        if (entry.scalar("enable_ipv4").isPresent() && !entry.flag("enable_ipv4")) {
            warnings.add(entry.keyAt("enable_ipv4") + ": network " + name
                    + " has IPv4 too: overlay networks always have it");
        }
        return network.setIpv6(hasIpv6(name, entry, driver.getOptionsOrDefault(NetworkFeatures.MTU, "")))
                .build();
    }

    private boolean hasIpv6(String name, Value.Mapping entry, String mtu) {
        if (entry.flag("enable_ipv6") && mtu.matches("[0-9]{1,5}") && Integer.parseInt(mtu) < DualStack.SMALLEST_MTU) {
            warnings.add(entry.keyAt("enable_ipv6") + ": network " + name
                    + " has IPv4 only: IPv6 needs an MTU of at least " + DualStack.SMALLEST_MTU);
            return false;
        }
        return entry.flag("enable_ipv6");
    }

    private static Ipam ipam(Value.Mapping ipam) {
        Ipam.Builder result = Ipam.newBuilder();
        Namespace.driver(ipam, "driver", "").ifPresent(result::setDriver);
        for (Value item : ipam.items("config")) {
            Value.Mapping config = (Value.Mapping) item;
            result.addConfigs(IpamConfig.newBuilder()
                    .setSubnet(config.text("subnet"))
                    .setRange(config.text("ip_range"))
                    .setGateway(config.text("gateway"))
                    .putAllAuxiliary(config.part("aux_addresses").texts()));
        }
        return result.build();
    }

    SecretSpec secret(String name, Value.Mapping entry) {
        SecretSpec.Builder secret = SecretSpec.newBuilder().setAnnotations(namespace.annotations(name, entry));
        Optional<Driver> driver =
                entry.text("driver").isEmpty() ? Optional.empty() : Namespace.driver(entry, "driver", "driver_opts");
        driver.ifPresent(secret::setDriver);
        if (driver.isEmpty()) {
            secret.setData(content("secret", name, entry));
        }
        templating(entry).ifPresent(secret::setTemplating);
        return secret.build();
    }

    ConfigSpec config(String name, Value.Mapping entry) {
        ConfigSpec.Builder config = ConfigSpec.newBuilder()
                .setAnnotations(namespace.annotations(name, entry))
                .setData(content("config", name, entry));
        templating(entry).ifPresent(config::setTemplating);
        return config.build();
    }

    private static Optional<Driver> templating(Value.Mapping entry) {
        String driver = entry.text("template_driver");
        return driver.isEmpty()
                ? Optional.empty()
                : Optional.of(Driver.newBuilder().setName(driver).build());
    }

    /** Containers get a file unchanged. Most programs in them cannot read UTF-16, which some Windows tools write. */
    private void warnUtf16(String path, Value.Scalar file, byte[] content) {
        if (FileText.isWide(content)) {
            warnings.add(
                    file.at() + ": " + path + " is in UTF-16 or UTF-32, which few programs read: save it as UTF-8");
        }
    }

    private ByteString content(String kind, String name, Value.Mapping entry) {
        Optional<Value.Scalar> variable = entry.scalar("environment");
        if (entry.find("content").isPresent()) {
            return ByteString.copyFromUtf8(entry.text("content"));
        }
        if (variable.isPresent()) {
            Optional<String> value = context.variables().named(variable.get().text());
            if (value.isEmpty()) {
                String unset = variable.get().text();
                String message = kind + " " + name + ": the variable " + unset + " is not set";
                problems.add(variable.get().at(), message, "", new Problem.MissingVariable(unset));
            }
            return ByteString.copyFromUtf8(value.orElse(""));
        }
        String path = entry.text("file");
        String what = kind + " " + name + ": open " + path + ": ";
        Value.Scalar file = entry.scalar("file").orElseThrow();
        try {
            var use = kind.equals("secret") ? NamedFile.Use.SECRET : NamedFile.Use.CONFIG;
            byte[] content = context.files()
                    .content(use, namespace.annotations(name, entry).getName(), path, MAX_BYTES);
            if (content.length <= MAX_BYTES) {
                warnUtf16(path, file, content);
                return ByteString.copyFrom(content);
            }
            problems.add(file.at(), kind + " " + name + ": " + path + " is larger than " + MAX_BYTES + " bytes");
        } catch (NoSuchFileException _) {
            problems.add(
                    file.at(),
                    what + "no such file or directory",
                    "paths are relative to the first stack file's directory",
                    new Problem.MissingFile(path));
        } catch (AccessDeniedException _) {
            problems.add(file.at(), what + "permission denied");
        } catch (IOException failure) {
            problems.add(file.at(), what + failure.getMessage());
        }
        return ByteString.EMPTY;
    }
}
