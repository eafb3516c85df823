package dev.muster.manager.dashboard;

import dev.muster.api.ListServicesRequest;
import dev.muster.api.RemoveStackRequest;
import dev.muster.manager.control.Control;
import dev.muster.manager.dashboard.Outcome.Done;
import dev.muster.manager.dashboard.Outcome.Part;
import dev.muster.manager.dashboard.page.JteplanGenerated;
import dev.muster.manager.dashboard.view.PlanView;
import dev.muster.manager.dashboard.view.Stacks;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** Actions on stacks. Any thread. */
final class StackActions {
    private final Supplier<Control> control;
    private final Deployment deployment;

    StackActions(Supplier<Control> control) {
        this.control = control;
        this.deployment = new Deployment(control);
    }

    Map<String, Function<Form, Outcome>> byName() {
        return Map.of(
                "preview", this::preview,
                "deploy", form -> new Done(deployment.deploy(form)),
                "remove-stack", this::remove);
    }

    private Part preview(Form form) {
        PlanView plan = deployment.preview(form);
        return new Part(Pages.write(out -> JteplanGenerated.render(out, null, plan)));
    }

    private Done remove(Form form) {
        String stack = form.text("stack");
        form.confirms(stack);
        boolean unseen = form.has("services")
                && control.get().services().list(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                        .filter(service ->
                                Stacks.of(service.getSpec().getAnnotations()).equals(stack))
                        .anyMatch(service -> !form.text("services").contains(service.getId()));
        if (unseen) {
            throw Form.changed();
        }
        int removed = control.get()
                .stacks()
                .remove(RemoveStackRequest.newBuilder().setNamespace(stack).build())
                .getActionsCount();
        return new Done(stack + " is removed: " + removed + (removed == 1 ? " object." : " objects."));
    }
}
