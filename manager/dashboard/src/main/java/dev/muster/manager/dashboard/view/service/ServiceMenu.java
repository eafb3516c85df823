package dev.muster.manager.dashboard.view.service;

import dev.muster.api.Reason.Code;
import dev.muster.api.Service;
import dev.muster.api.service.Canaries;
import dev.muster.api.service.Replicas;
import dev.muster.manager.monitoring.health.ServiceHealth;
import dev.muster.manager.orchestrator.slot.Mode;
import dev.muster.rpc.UserRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What can be done to a service in its present state. Pure.
 *
 * @param main the likeliest next step
 * @param groups the other actions
 */
public record ServiceMenu(Item main, List<List<Item>> groups) {
    /** What a click on an item does. */
    public enum Opens {
        /** Opens the dialog with the item's id. */
        DIALOG,
        /** Opens the dialog that the target answers with. */
        PLAN,
        /** Sends the target's action at once. */
        NOTHING,
        /** Goes to the section of the settings that the target names. */
        SETTINGS
    }

    /**
     * An action.
     *
     * @param id of its dialog or form, by which other pages open it
     * @param blocked why nobody can use it now; empty if it can be used
     */
    public record Item(String id, String text, UserRole role, Opens opens, String target, String blocked) {
        private static Item dialog(String id, String text) {
            return new Item(id, text, UserRole.RESPONDER, Opens.DIALOG, "", "");
        }

        private static Item plan(String id, String text, String path) {
            return new Item(id, text, UserRole.RESPONDER, Opens.PLAN, path, "");
        }

        private static Item settings(String section, String text, UserRole role) {
            return new Item(section, text, role, Opens.SETTINGS, section, "");
        }
    }

    static ServiceMenu of(Service service, ServiceHealth health, Optional<UpdateView> update, Automation automation) {
        var groups = List.of(release(service, update), tasks(service, automation), ending(service, automation));
        Item main = likeliest(service, health, update)
                .flatMap(id -> groups.stream().flatMap(List::stream).filter(item -> item.id.equals(id)))
                .findFirst()
                .orElse(Item.settings("", "Change the settings…", UserRole.OPERATOR));
        return new ServiceMenu(
                main,
                groups.stream()
                        .map(group -> group.stream()
                                .filter(item -> !item.equals(main))
                                .toList())
                        .filter(group -> !group.isEmpty())
                        .toList());
    }

    /** The ids of actions, the likeliest first.  */
    private static Stream<String> likeliest(Service service, ServiceHealth health, Optional<UpdateView> update) {
        if (!health.mark().isTrouble() || health.cause().is(Code.ON_REQUEST)) {
            return Stream.of("start", "promote", "resume", "pause", "run", "image");
        }
        // A rollback does not bring back a node, and one that only changes the number of tasks fixes no task.
        boolean ownFault = health.cause()
                        .is(
                                Code.EXITED,
                                Code.UNHEALTHY,
                                Code.OUT_OF_MEMORY,
                                Code.IMAGE_NOT_FOUND,
                                Code.COMMAND_NOT_FOUND)
                && service.getPreviousRevision() != service.getRevision();
        return update.isPresent() || ownFault ? Stream.of("run", "back", "resume") : Stream.of("run");
    }

    private static List<Item> release(Service service, Optional<UpdateView> update) {
        var items = new ArrayList<Item>();
        boolean trial = Canaries.isOpen(service) && !service.hasStopped();
        if (trial) {
            String blocked = service.getCanary().hasRunningSince() ? "" : "The canaries do not run yet";
            items.add(new Item("promote", "Promote…", UserRole.DEPLOYER, Opens.DIALOG, "", blocked));
        }
        items.add(Item.settings("image", "Change the image…", UserRole.DEPLOYER));
        if (service.hasPreviousSpec()) {
            items.add(Item.plan("back", "Roll back to " + ServiceView.previous(service) + "…", "/do/plan-rollback"));
        }
        update.ifPresent(one -> items.add(
                one.paused()
                        ? Item.dialog("resume", "Resume the " + one.noun() + "…")
                        : new Item(
                                "pause",
                                "Pause the " + one.noun(),
                                UserRole.RESPONDER,
                                Opens.NOTHING,
                                "/do/pause",
                                "")));
        return items;
    }

    private static List<Item> tasks(Service service, Automation automation) {
        var items = new ArrayList<Item>();
        if (service.hasStopped()) {
            items.add(Item.dialog("start", "Start…"));
        } else if (automation.scheduled()) {
            items.add(Item.dialog("run", "Run now…"));
        } else {
            items.add(Item.plan("restart", "Restart…", "/do/plan-restart"));
        }
        if (automation.autoscaled()) {
            items.add(Item.settings("scaling", "Change autoscaling…", UserRole.OPERATOR));
        } else if (Replicas.isReplicated(service.getSpec())) {
            items.add(Item.dialog("scale", "Scale…"));
        }
        if (automation.mayRebalance()) {
            items.add(Item.dialog("rebalance", "Rebalance…"));
        }
        if (automation.maySpread()) {
            items.add(new Item("spread", "Rebalance…", UserRole.OPERATOR, Opens.DIALOG, "", ""));
        }
        return items;
    }

    private static List<Item> ending(Service service, Automation automation) {
        var remove = new Item("remove", "Remove…", UserRole.OPERATOR, Opens.DIALOG, "", "");
        boolean stoppable = !service.hasStopped() && (!Mode.of(service).job() || automation.scheduled());
        return stoppable ? List.of(Item.dialog("stop", "Stop…"), remove) : List.of(remove);
    }
}
