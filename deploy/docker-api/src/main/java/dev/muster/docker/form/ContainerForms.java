package dev.muster.docker.form;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.muster.api.BindOptions;
import dev.muster.api.ConfigReference;
import dev.muster.api.ContainerSpec;
import dev.muster.api.CredentialSpec;
import dev.muster.api.Device;
import dev.muster.api.DeviceRequest;
import dev.muster.api.DnsConfig;
import dev.muster.api.FileTarget;
import dev.muster.api.HealthConfig;
import dev.muster.api.Hook;
import dev.muster.api.HookSpec;
import dev.muster.api.Mount;
import dev.muster.api.Privileges;
import dev.muster.api.SecretReference;
import dev.muster.api.SelinuxContext;
import dev.muster.api.TmpfsOptions;
import dev.muster.api.Ulimit;
import dev.muster.api.VolumeOptions;
import dev.muster.http.HttpFailure;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The form of a {@link ContainerSpec} and of what is in it. Registry credentials have no form: they are never shown. */
public final class ContainerForms {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final NullNode NULL = NullNode.getInstance();

    private static final Form<CredentialSpec> CREDENTIAL_SPEC = Form.of(CredentialSpec.getDefaultInstance())
            .always("Config")
            .always("File")
            .always("Registry");

    private static final Form<SelinuxContext> SELINUX = Form.of(SelinuxContext.getDefaultInstance())
            .always("Disable")
            .always("User")
            .always("Role")
            .always("Type")
            .always("Level");

    private static final Codec<Boolean> APPARMOR = Codec.of(
            disabled -> TextNode.valueOf(disabled ? "disabled" : "default"),
            (json, where) -> PlainCodecs.text(json, where).equals("disabled"));

    private static final Form<Privileges> PRIVILEGES = Form.of(Privileges.getDefaultInstance())
            .orElse("CredentialSpec", "credential_spec", CREDENTIAL_SPEC, NULL)
            .orElse("SELinuxContext", "selinux", SELINUX, NULL)
            .group(
                    "Seccomp",
                    privileges -> privileges.getSeccompValue() != 0
                            || !privileges.getSeccompProfile().isEmpty(),
                    Form.of(Privileges.getDefaultInstance())
                            .always("Mode", "seccomp")
                            .some("Profile", "seccomp_profile"))
            .group(
                    "AppArmor",
                    Privileges::getApparmorDisabled,
                    Form.of(Privileges.getDefaultInstance()).always("Mode", "apparmor_disabled", APPARMOR))
            .always("NoNewPrivileges");

    private static final Form<BindOptions> BIND = Form.of(BindOptions.getDefaultInstance())
            .some("Propagation")
            .some("NonRecursive")
            .some("CreateMountpoint")
            .some("ReadOnlyNonRecursive")
            .some("ReadOnlyForceRecursive");

    private static final Form<VolumeOptions> VOLUME = Form.of(VolumeOptions.getDefaultInstance())
            .some("NoCopy")
            .some("Labels")
            .some("Subpath")
            .some("DriverConfig", "driver", SharedForms.DRIVER);

    /** {@code key=value} is a list of two strings in JSON, {@code key} a list of one. */
    private static final Codec<String> TMPFS_OPTION = Codec.of(option -> list(option.split("=", 2)), (json, where) -> {
        if (!json.isArray() || json.isEmpty() || json.size() > 2) {
            throw Codec.mismatch(where, "a list of one or two strings", json);
        }
        return joined("=", json, where);
    });

    private static final Form<TmpfsOptions> TMPFS = Form.of(TmpfsOptions.getDefaultInstance())
            .some("SizeBytes")
            .some("Mode")
            .some("Options", "options", TMPFS_OPTION);

    static final Form<Mount> MOUNT = Form.of(Mount.getDefaultInstance())
            .always("Type")
            .some("Source")
            .some("Target")
            .some("ReadOnly")
            .some("Consistency")
            .some("BindOptions", "bind", BIND)
            .some("VolumeOptions", "volume", VOLUME)
            .some("TmpfsOptions", "tmpfs", TMPFS)
            .group(
                    "ImageOptions",
                    mount -> !mount.getImageSubpath().isEmpty(),
                    Form.of(Mount.getDefaultInstance()).some("Subpath", "image_subpath"));

    static final Form<HealthConfig> HEALTH = Form.of(HealthConfig.getDefaultInstance())
            .some("Test")
            .some("Interval")
            .some("Timeout")
            .some("StartPeriod")
            .some("StartInterval")
            .some("Retries");

    private static final Form<DnsConfig> DNS = Form.of(DnsConfig.getDefaultInstance())
            .some("Nameservers")
            .some("Search")
            .some("Options");

    private static final Form<FileTarget> FILE = Form.of(FileTarget.getDefaultInstance())
            .always("Name")
            .always("UID")
            .always("GID")
            .always("Mode");

    private static final Form<SecretReference> SECRET = Form.of(SecretReference.getDefaultInstance())
            .some("File", "file", FILE)
            .always("SecretID")
            .always("SecretName");

    private static final Form<ConfigReference> CONFIG = Form.of(ConfigReference.getDefaultInstance())
            .some("File", "file", FILE)
            .fixed("Runtime", config -> !config.hasFile(), JSON.objectNode())
            .always("ConfigID")
            .always("ConfigName");

    static final Form<Ulimit> ULIMIT =
            Form.of(Ulimit.getDefaultInstance()).always("Name").always("Hard").always("Soft");

    /** The form that the API uses for a stand-alone container: Docker's services have no devices. */
    static final Form<Device> DEVICE = Form.of(Device.getDefaultInstance())
            .always("PathOnHost", "source")
            .always("PathInContainer", "target")
            .always("CgroupPermissions", "permissions");

    /** A list of words in JSON. */
    private static final Codec<String> CAPABILITIES = Codec.of(words -> list(words.split(",", -1)), (json, where) -> {
        if (!json.isArray()) {
            throw Codec.mismatch(where, "a list of strings", json);
        }
        return joined(",", json, where);
    });

    private static final Form<DeviceRequest> REQUEST_FIELDS = Form.of(DeviceRequest.getDefaultInstance())
            .always("Driver")
            .always("Count")
            .orNull("DeviceIDs", "device_ids")
            .orElse("Capabilities", "capabilities", CAPABILITIES, NULL)
            .output("Options", _ -> JSON.objectNode());

    static final Codec<DeviceRequest> DEVICE_REQUEST = Codec.of(REQUEST_FIELDS::write, (json, where) -> {
        if (!StandaloneForms.at(json, "Options").isEmpty()) {
            throw new HttpFailure(400, "options of a device driver are not supported: remove them");
        }
        return REQUEST_FIELDS.read(json, where);
    });

    private static final Form<Hook> HOOK = Form.of(Hook.getDefaultInstance())
            .some("Command")
            .some("Image")
            .some("User")
            .some("Dir")
            .some("Env")
            .some("Privileged")
            .some("PerReplica")
            .some("Timeout");

    private static final Form<HookSpec> HOOKS = Form.of(HookSpec.getDefaultInstance())
            .some("PreStart", "pre_start", HOOK)
            .some("PostStart", "post_start", HOOK)
            .some("PreStop", "pre_stop", HOOK);

    private static final Codec<String> ISOLATION =
            Codec.of(isolation -> TextNode.valueOf(isolation.isEmpty() ? "default" : isolation), (json, where) -> {
                String isolation = PlainCodecs.text(json, where);
                return isolation.equals("default") ? "" : isolation;
            });

    static final Form<ContainerSpec> CONTAINER = Form.of(ContainerSpec.getDefaultInstance())
            .some("Image")
            .some("Labels")
            .some("Command")
            .some("Args")
            .some("Hostname")
            .some("Env")
            .some("Dir")
            .some("User")
            .some("Groups")
            .some("Privileges", "privileges", PRIVILEGES)
            .some("Init")
            .some("StopSignal")
            .some("TTY")
            .some("OpenStdin")
            .some("ReadOnly")
            .some("Mounts", "mounts", MOUNT)
            .some("StopGracePeriod")
            .some("Healthcheck", "healthcheck", HEALTH)
            .some("Hosts")
            .some("DNSConfig", "dns", DNS)
            .some("Secrets", "secrets", SECRET)
            .some("Configs", "configs", CONFIG)
            .always("Isolation", "isolation", ISOLATION)
            .some("Sysctls")
            .some("CapabilityAdd")
            .some("CapabilityDrop")
            .some("Ulimits", "ulimits", ULIMIT)
            .some("OomScoreAdj")
            .some("Privileged")
            .some("Devices", "devices", DEVICE)
            .some("DeviceRequests", "device_requests", DEVICE_REQUEST)
            .some("Hooks", "hooks", HOOKS);

    private ContainerForms() {}

    private static ArrayNode list(String[] words) {
        ArrayNode list = JSON.arrayNode();
        Stream.of(words).forEach(list::add);
        return list;
    }

    private static String joined(String separator, JsonNode list, String where) {
        return list.valueStream().map(word -> PlainCodecs.text(word, where)).collect(Collectors.joining(separator));
    }
}
