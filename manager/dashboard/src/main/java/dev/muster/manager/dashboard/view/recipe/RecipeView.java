package dev.muster.manager.dashboard.view.recipe;

import dev.muster.api.Volume;
import dev.muster.manager.dashboard.view.Nodes;
import dev.muster.manager.dashboard.view.PageView;
import dev.muster.manager.dashboard.view.Summary;
import dev.muster.manager.dashboard.view.cluster.SetupStep;
import dev.muster.manager.dashboard.view.volume.VolumesView;
import dev.muster.manager.monitoring.health.Mark;
import dev.muster.manager.state.ClusterState;
import dev.muster.manager.state.query.FollowedStacks;
import dev.muster.manager.state.query.StackDeploys;
import dev.muster.manager.text.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The page of a recipe, or the list of all. Pure.
 *
 * @param nodes how many take new tasks
 * @param steps what the recipe needs from the cluster's settings
 */
public record RecipeView(Summary summary, long nodes, List<SetupStep> steps) implements PageView {
    public static RecipeView ofList(ClusterState state) {
        return new RecipeView(
                new Summary(
                        Mark.NEUTRAL,
                        "New stack",
                        "Start from a recipe, or from your own file. You see the plan before anything is created.",
                        "New stack"),
                Nodes.ready(state).size(),
                List.of());
    }

    public static RecipeView of(ClusterState state, Recipe recipe) {
        return new RecipeView(
                new Summary(Mark.NEUTRAL, recipe.title(), recipe.text(), "New stack"),
                Nodes.ready(state).size(),
                recipe == Recipe.APP ? List.of(SetupStep.certificates(state), SetupStep.backups(state)) : List.of());
    }

    /** Why the recipe cannot run in this cluster; empty if it can. */
    public String blocked(Recipe recipe) {
        return nodes >= recipe.nodes()
                ? ""
                : "Needs " + Words.count(recipe.nodes(), "active node", "active nodes") + ", and the cluster has "
                        + nodes;
    }

    /** Also one that is being removed, or that has no services. */
    public static boolean exists(ClusterState state, String stack) {
        return state.stacks().containsKey(stack)
                || FollowedStacks.named(state, stack).isPresent()
                || state.services().values().stream()
                        .anyMatch(service -> StackDeploys.stackOf(service).equals(stack));
    }

    /** A volume with data on which the new stack would start. */
    public static Optional<String> oldVolume(ClusterState state, Recipe recipe, String stack) {
        var recorded = state.volumes().values().stream()
                .filter(volume -> !volume.getHome().isEmpty())
                .map(Volume::getName);
        return Stream.concat(recorded, VolumesView.namesWithContent(state))
                .filter(volume -> recipe.mounts(stack, volume))
                .findFirst();
    }
}
