package dev.muster.bench;

import com.google.protobuf.Duration;
import dev.muster.api.Annotations;
import dev.muster.api.ContainerSpec;
import dev.muster.api.CreateServiceRequest;
import dev.muster.api.Filter;
import dev.muster.api.GetServiceRequest;
import dev.muster.api.ListTasksRequest;
import dev.muster.api.ListTasksResponse;
import dev.muster.api.RemoveServiceRequest;
import dev.muster.api.ReplicatedMode;
import dev.muster.api.Service;
import dev.muster.api.ServiceSpec;
import dev.muster.api.Task;
import dev.muster.api.TaskSpec;
import dev.muster.api.TaskState;
import dev.muster.api.Timestamps;
import dev.muster.api.UpdateConfig;
import dev.muster.api.UpdateServiceRequest;
import dev.muster.api.call.ControlCalls;
import dev.muster.api.service.TaskStates;
import dev.muster.cluster.UnixHttp;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** A Muster cluster, reached through the control calls on a node's socket. */
record MusterEndpoint(String name, UnixHttp http, String image) implements Endpoint {
    @Override
    public void create(String service, int replicas) throws IOException {
        ServiceSpec spec = ServiceSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName(service))
                .setTask(TaskSpec.newBuilder()
                        .setContainer(ContainerSpec.newBuilder()
                                .setImage(image)
                                .addCommand("sleep")
                                .addCommand("1000000")
                                .addEnv("V=1")
                                .setStopSignal("SIGKILL")
                                .setStopGracePeriod(Duration.newBuilder().setSeconds(1))))
                .setReplicated(ReplicatedMode.newBuilder().setReplicas(replicas))
                .setUpdate(UpdateConfig.newBuilder()
                        .setParallelism(10)
                        .setMonitor(Duration.newBuilder().setNanos(1_000_000)))
                .build();
        http.call(
                ControlCalls.createService(),
                CreateServiceRequest.newBuilder()
                        .setSpec(spec)
                        .setResolveImage(true)
                        .build());
    }

    @Override
    public void scale(String service, int replicas) throws IOException {
        change(service, spec -> spec.setReplicated(ReplicatedMode.newBuilder().setReplicas(replicas)));
    }

    @Override
    public void update(String service, String value) throws IOException {
        change(service, spec -> {
            spec.getTaskBuilder().getContainerBuilder().clearEnv().addEnv("V=" + value);
            return spec;
        });
    }

    private void change(String service, UnaryOperator<ServiceSpec.Builder> change) throws IOException {
        Service current = http.call(
                        ControlCalls.getService(),
                        GetServiceRequest.newBuilder().setId(service).build())
                .getService();
        http.call(
                ControlCalls.updateService(),
                UpdateServiceRequest.newBuilder()
                        .setId(current.getId())
                        .setVersion(current.getMeta().getVersion())
                        .setSpec(change.apply(current.getSpec().toBuilder()))
                        .build());
    }

    @Override
    public void remove(String service) throws IOException {
        http.call(
                ControlCalls.removeService(),
                RemoveServiceRequest.newBuilder().setId(service).build());
    }

    @Override
    public List<Instant> running(String service, String value) throws IOException {
        ListTasksResponse tasks = tasks(service);
        List<Instant> running = new ArrayList<>();
        for (Task task : tasks.getTasksList()) {
            var revision = tasks.getRevisionsMap().get(task.getServiceId() + "." + task.getRevision());
            if (task.getStatus().getState() == TaskState.TASK_RUNNING
                    && revision != null
                    && revision.getTask().getContainer().getEnvList().contains("V=" + value)) {
                running.add(Timestamps.instant(task.getMeta().getUpdatedAt()));
            }
        }
        return running;
    }

    @Override
    public int alive(String service) throws IOException {
        return (int) tasks(service).getTasksList().stream()
                .filter(t -> !TaskStates.terminal(t.getStatus().getState()))
                .count();
    }

    private ListTasksResponse tasks(String service) throws IOException {
        return http.call(
                ControlCalls.listTasks(),
                ListTasksRequest.newBuilder()
                        .addFilters(Filter.newBuilder().setKey("name").addValues(service))
                        .build());
    }
}
