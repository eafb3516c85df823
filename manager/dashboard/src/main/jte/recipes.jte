@import dev.muster.manager.dashboard.view.Frame
@import dev.muster.manager.dashboard.view.recipe.Recipe
@import dev.muster.manager.dashboard.view.recipe.RecipeView
@import dev.muster.rpc.UserRole
@param Frame frame
@param RecipeView view
!{var operator = UserRole.OPERATOR;}
@template.frame(
  frame = frame,
  crumb = @`<li>New stack</li>`,
  actions = @`@template.action(frame = frame, role = operator, text = "Deploy a stack file…", href = "/deploy")`,
  content = @`
    <section class="section">
      @template.heading(title = "Recipes", note = "Each becomes an ordinary stack, whose file you can edit")
      <ol class="problems flush">
        @for(var recipe : Recipe.values())
          !{var blocked = view.blocked(recipe);}
          <li id="recipe-${recipe.folder()}">
            <i class="mark ${blocked.isEmpty() ? "neutral" : "off"}"></i>
            <div><h3>${recipe.title()}</h3><p>${recipe.text()}</p></div>
            <div class="actions">
              @template.action(
                frame = frame,
                role = operator,
                text = "Use this recipe…",
                href = "/recipes/" + recipe.folder(),
                css = recipe == Recipe.APP ? "fix primary" : "fix",
                blocked = blocked)
            </div>
          </li>
        @endfor
        <li>
          <i class="mark off"></i>
          <div>
            <h3>Recipes that build an image</h3>
            <p>
              The dashboard cannot build images. For PostgreSQL with automatic failover on three nodes, or an
              application from its Dockerfile, take <code>patroni</code> or <code>web</code> from
              <code>deploy/examples</code> in Muster's repository, and run <code>muster stack deploy --build</code>.
            </p>
          </div>
        </li>
      </ol>
    </section>
  `)
