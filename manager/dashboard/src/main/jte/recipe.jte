@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.recipe.Recipe
@import dev.muster.manager.dashboard.view.recipe.RecipeView
@import dev.muster.rpc.UserRole
@param Frame frame
@param RecipeView view
@param Recipe recipe
@template.frame(
  frame = frame,
  crumb = @`<li><a href="/recipes">New stack</a></li><li>${recipe.folder()}</li>`,
  content = @`
    @if(view.steps().stream().anyMatch(step -> !step.done()))
      <section class="section" id="recipe-needs">
        @template.heading(title = "Set these up first", note = "HTTPS and backups start only when the cluster has them")
        <ol class="problems flush">
          @for(var step : view.steps())
            @template.setupStep(frame = frame, step = step)
          @endfor
        </ol>
      </section>
    @endif
    <section class="section">
      @template.heading(title = "Your stack", note = recipe.passwords().isEmpty() ? "" : "Its password is generated")
      <form id="recipe" class="fields" data-dialog-from="/do/plan-recipe">
        <input type="hidden" name="recipe" value="${recipe.folder()}">
        <div id="recipe-fields" class="form" data-keep="${recipe.folder()}">
          @template.recipeField(
            name = "stack",
            label = "Name of the stack",
            help = "Its services and volumes get names that begin with it.")
          @if(recipe == Recipe.APP)
            @template.recipeField(
              name = "host",
              label = "Host name",
              help = "Such as shop.example.com. Point it at a node in your DNS, and open the ports 80 and 443.")
            @template.recipeField(
              name = "image",
              label = "Image of the application",
              value = recipe.defaultOf("IMAGE"),
              help = "Keep this one to see a welcome page, and change it later.")
            @template.recipeField(
              name = "port",
              label = "Port",
              value = recipe.defaultOf("PORT"),
              help = "Where the application answers HTTP in its container.")
          @endif
        </div>
        <div class="actions">
          @template.action(
            frame = frame,
            role = UserRole.OPERATOR,
            text = "Show the plan",
            css = "primary",
            blocked = view.blocked(recipe))
        </div>
      </form>
    </section>
  `)
