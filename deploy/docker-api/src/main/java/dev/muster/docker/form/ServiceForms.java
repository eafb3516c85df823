package dev.muster.docker.form;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.muster.api.Dependency;
import dev.muster.api.EndpointSpec;
import dev.muster.api.GlobalJobMode;
import dev.muster.api.GlobalMode;
import dev.muster.api.Limits;
import dev.muster.api.NetworkAttachmentConfig;
import dev.muster.api.Placement;
import dev.muster.api.PortConfig;
import dev.muster.api.ReplicatedJobMode;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.ResourceRequirements;
import dev.muster.api.RestartPolicy;
import dev.muster.api.ServiceSpec;
import dev.muster.api.TaskSpec;
import dev.muster.api.UpdateConfig;
import dev.muster.api.service.Replicas;

/** The forms of a {@link ServiceSpec} and of what is in it. */
public final class ServiceForms {
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

    private static final Form<Limits> LIMITS = Form.of(Limits.getDefaultInstance())
            .some("NanoCPUs")
            .some("MemoryBytes")
            .some("Pids");

    private static final Form<ResourceRequirements> RESOURCES = Form.of(ResourceRequirements.getDefaultInstance())
            .some("Limits", "limits", LIMITS)
            .some("Reservations", "reservations", SharedForms.RESOURCES);

    private static final Form<RestartPolicy> RESTART = Form.of(RestartPolicy.getDefaultInstance())
            .always("Condition")
            .some("Delay")
            .always("MaxAttempts")
            .some("Window");

    private static final Codec<String> SPREAD = Codec.of(
            descriptor -> {
                var preference = JSON.objectNode();
                preference.putObject("Spread").put("SpreadDescriptor", descriptor);
                return preference;
            },
            (json, where) -> PlainCodecs.text(json.at("/Spread/SpreadDescriptor"), where + ".Spread.SpreadDescriptor"));

    private static final Form<Placement> PLACEMENT = Form.of(Placement.getDefaultInstance())
            .some("Constraints")
            .some("Preferences", "spread", SPREAD)
            .some("MaxReplicas")
            .some("Platforms", "platforms", SharedForms.PLATFORM);

    private static final Form<NetworkAttachmentConfig> NETWORK = Form.of(NetworkAttachmentConfig.getDefaultInstance())
            .some("Target")
            .some("Aliases")
            .some("DriverOpts");

    /** Only the networks of a task. */
    public static final Form<TaskSpec> NETWORKS =
            Form.of(TaskSpec.getDefaultInstance()).some("Networks", "networks", NETWORK);

    /** Resources and placement are always written, because clients read them without checking that they exist. */
    public static final Form<TaskSpec> TASK = Form.of(TaskSpec.getDefaultInstance())
            .always("ContainerSpec", "container", ContainerForms.CONTAINER)
            .always("Resources", "resources", RESOURCES)
            .some("RestartPolicy", "restart", RESTART)
            .always("Placement", "placement", PLACEMENT)
            .some("Networks", "networks", NETWORK)
            .some("LogDriver", "log_driver", SharedForms.DRIVER)
            .always("ForceUpdate")
            .fixed("Runtime", TextNode.valueOf("container"));

    private static final Form<UpdateConfig> UPDATE = Form.of(UpdateConfig.getDefaultInstance())
            .always("Parallelism")
            .some("Delay")
            .always("FailureAction")
            .some("Monitor")
            .always("MaxFailureRatio")
            .always("Order");

    public static final Form<PortConfig> PORT = Form.of(PortConfig.getDefaultInstance())
            .some("Name")
            .always("Protocol")
            .always("TargetPort")
            .some("PublishedPort")
            .some("HostIp")
            .some("PreferLocal")
            .always("PublishMode");

    public static final Form<EndpointSpec> ENDPOINT =
            Form.of(EndpointSpec.getDefaultInstance()).always("Mode").some("Ports", "ports", PORT);

    private static final Form<ReplicatedMode> REPLICATED = Form.of(ReplicatedMode.getDefaultInstance())
            .always("Replicas")
            .shown(mode -> mode.toBuilder().setReplicas(Replicas.of(mode)).build());

    private static final Form<ReplicatedJobMode> REPLICATED_JOB = Form.of(ReplicatedJobMode.getDefaultInstance())
            .always("MaxConcurrent")
            .always("TotalCompletions")
            .shown(ServiceForms::counted);

    private static final Form<ServiceSpec> MODE = Form.of(ServiceSpec.getDefaultInstance())
            .some("Replicated", "replicated", REPLICATED)
            .some("Global", "global", Form.of(GlobalMode.getDefaultInstance()))
            .some("ReplicatedJob", "replicated_job", REPLICATED_JOB)
            .some("GlobalJob", "global_job", Form.of(GlobalJobMode.getDefaultInstance()));

    /** Not in Docker's API; Docker's clients ignore it. */
    private static final Form<Dependency> DEPENDENCY = Form.of(Dependency.getDefaultInstance())
            .always("Service")
            .always("Condition")
            .some("Optional")
            .some("UnlessFailed")
            .some("Restart");

    public static final Form<ServiceSpec> SERVICE = Form.of(ServiceSpec.getDefaultInstance())
            .inline("annotations", SharedForms.NAMED)
            .always("TaskTemplate", "task", TASK)
            .group("Mode", MODE)
            .some("UpdateConfig", "update", UPDATE)
            .some("RollbackConfig", "rollback", UPDATE)
            .some("EndpointSpec", "endpoint", ENDPOINT)
            .some("Dependencies", "dependencies", DEPENDENCY)
            .shown(spec -> spec.getModeCase() == ServiceSpec.ModeCase.MODE_NOT_SET
                    ? spec.toBuilder()
                            .setReplicated(ReplicatedMode.getDefaultInstance())
                            .build()
                    : spec);

    private ServiceForms() {}

    /** The counts are always written, because clients read them without checking that they exist. */
    private static ReplicatedJobMode counted(ReplicatedJobMode job) {

        return ReplicatedJobMode.newBuilder()
                .setMaxConcurrent(Replicas.maxConcurrent(job))
                .setTotalCompletions(Replicas.totalCompletions(job))
                .build();
    }
}
