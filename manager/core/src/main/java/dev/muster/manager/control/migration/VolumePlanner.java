package dev.muster.manager.control.migration;

import dev.muster.api.DockerHost;
import dev.muster.api.DockerVolume;
import dev.muster.api.GroupPlan;
import dev.muster.api.MigratedVolume;
import dev.muster.api.Migration;
import dev.muster.api.MigrationHost;
import dev.muster.api.Mount;
import dev.muster.api.Names;
import dev.muster.api.service.TaskStates;
import dev.muster.host.SizeText;
import dev.muster.manager.control.service.SwarmMounts;
import dev.muster.manager.orchestrator.slot.SlotTasks;
import dev.muster.manager.state.Migrations;
import dev.muster.manager.text.Words;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides on which hosts a group's volumes move, and adds them to its plan and its migration. Pure.
 *
 * @param migration has its services
 */
record VolumePlanner(
        Map<MigrationHost, DockerHost> dockers,
        GroupPlan.Builder plan,
        Migration.Builder migration,
        PlanDifferences differences) {
    void addAll() {
        var users = new TreeMap<String, List<VolumeCopies.User>>();
        for (var service : migration.getServicesList()) {
            for (var mount : service.getSpec().getTask().getContainer().getMountsList()) {
                if (mount.getType() == Mount.Type.CLUSTER
                        || !isLocal(mount.getVolume().getDriver().getName())) {
                    block(Names.of(service.getSpec()) + " uses a volume plugin");
                } else if (mount.getType() == Mount.Type.VOLUME
                        && mount.getSource().contains("{{")) {
                    block(Names.of(service.getSpec()) + " has placeholders in the volume name " + mount.getSource());
                } else {
                    SwarmMounts.volume(mount)
                            .ifPresent(name -> users.computeIfAbsent(name, _ -> new ArrayList<>())
                                    .add(new VolumeCopies.User(service, mount)));
                }
            }
        }
        users.forEach(this::add);
        for (var service : Migrations.live(migration.build())) {
            var paths = SwarmMounts.unprotected(migration, service);
            if (!paths.isEmpty()) {
                plan.addNotes(
                        Names.of(service.getSpec()) + " writes to " + Words.list(paths)
                                + ", which Docker can still reach after the move. A deploy there fails, and scaling starts"
                                + " nothing. If anything else starts it there, Muster kills it, but the data may be damaged by then");
            }
        }
        dockers.forEach(this::requireSpace);
    }

    private void requireSpace(MigrationHost host, DockerHost docker) {
        var moving = migration.getVolumesList().stream()
                .filter(volume -> volume.getNodeIdsList().contains(host.getNodeId()))
                .map(MigratedVolume::getName)
                .toList();
        long needed = docker.getVolumesList().stream()
                .filter(volume -> volume.getNeedsCopy() && moving.contains(volume.getName()))
                .mapToLong(DockerVolume::getBytes)
                .sum();
        if (docker.hasFreeBytes() && needed > docker.getFreeBytes()) {
            plan.addBlockers("the copies of its volumes need " + SizeText.onDisk(needed) + " on " + host.getHostname()
                    + ", and Muster's disk has " + SizeText.onDisk(docker.getFreeBytes())
                    + " free. Free some space there");
        }
    }

    private static boolean isLocal(String driver) {
        return driver.isEmpty() || driver.equals("local");
    }

    private void block(String reason) {
        plan.addBlockers(reason + GroupPlanner.BY_HAND);
    }

    private void add(String name, List<VolumeCopies.User> users) {
        users.stream()
                .map(VolumeCopies.User::service)
                .filter(user -> SwarmGroups.isSingle(user.getSpec())
                        && user.getTasksList().stream()
                                .anyMatch(task -> TaskStates.active(task) && !SlotTasks.hasStarted(task)))
                .forEach(user -> plan.addBlockers(Names.of(user.getSpec())
                        + " does not run in the swarm, so it is not known which host has the newest data of " + name
                        + ". Wait until it runs, or scale it to 0"));
        var copies = new LinkedHashMap<MigrationHost, DockerVolume>();
        dockers.forEach((host, docker) -> docker.getVolumesList().stream()
                .filter(volume -> volume.getName().equals(name) && volume.getExists())
                .forEach(volume -> copies.put(host, volume)));
        var moving = new VolumeCopies(name, users, copies, plan, differences).choose();
        var moved = MigratedVolume.newBuilder().setName(name);
        var shown = GroupPlan.Volume.newBuilder().setName(name);
        moving.forEach((host, volume) -> {
            check(volume, host.getHostname());
            moved.addNodeIds(host.getNodeId()).setMounted(moved.getMounted() || volume.getMounted());
            shown.addHosts(host.getHostname());
        });
        var onDisk =
                moving.values().stream().filter(volume -> !volume.getMounted()).toList();
        if (!onDisk.isEmpty() && onDisk.stream().allMatch(DockerVolume::hasBytes)) {
            shown.setBytes(onDisk.stream().mapToLong(DockerVolume::getBytes).sum());
        }
        users.stream()
                .filter(user -> user.service().getKeptVolumesMap().containsValue(name))
                .forEach(user -> shown.setReplaces("it replaces the anonymous volume of "
                        + Names.of(user.service().getSpec()) + " at "
                        + user.mount().getTarget()
                        + ", and ties the service to that host. Add it to the stack file after the move"));
        plan.addVolumes(shown.setNeedsCopy(onDisk.stream().anyMatch(DockerVolume::getNeedsCopy)));
        migration.addVolumes(moved.setSingle(moving.size() == 1
                && onDisk.size() == 1
                && users.stream().filter(VolumeCopies.User::writes).allMatch(VolumeCopies.User::hasOneTask)
                && users.stream().anyMatch(VolumeCopies.User::hasOneTask)));
    }

    private void check(DockerVolume volume, String host) {
        var which = "volume " + volume.getName() + " on " + host;
        if (!isLocal(volume.getDriver())) {
            block(which + " has the driver " + volume.getDriver());
        } else if (volume.getContainersCount() > 0) {
            plan.addBlockers(which + " is used by the container " + Words.few(volume.getContainersList())
                    + ". Remove that container");
        } else if (volume.getEmptied()) {
            plan.addBlockers(which + " has no directory _data in Docker. Put its data back");
        } else if (volume.getMusterHasFiles() && !volume.getMounted()) {
            plan.addBlockers(which + " has files in Muster too. If you do not need those, run `muster volume rm "
                    + volume.getName() + "` there");
        }
    }
}
