@import dev.muster.manager.dashboard.view.ServiceView
@param ServiceView view
!{var name = view.health().name();}
@if(view.definition().replicas() >= 0)
  @template.dialog(
    id = "scale",
    path = "/do/scale",
    title = "How many tasks is " + name + " to have?",
    command = "muster service scale " + name + "={replicas}",
    button = "Scale",
    fields = view.fields(),
    content = @`@template.replicas(count = view.definition().replicas())`)
@endif
@template.dialog(
  id = "restart",
  path = "/do/restart",
  title = "Replace all " + view.health().running() + " tasks of " + name + "?",
  command = "muster service update --force " + name,
  button = "Restart",
  fields = view.fields(),
  content = @`<p>New tasks replace the old ones by the update policy of the service.</p>`)
@template.dialog(
  id = "stop",
  path = "/do/stop",
  title = "Stop " + name + "?",
  command = "muster service stop " + name,
  button = "Stop",
  fields = view.fields(),
  content = @`<p>Its tasks are removed, with their logs. Its settings, replicas and volumes stay.</p>`)
@template.dialog(
  id = "start",
  path = "/do/start",
  title = "Start " + name + "?",
  command = "muster service start " + name,
  button = "Start",
  fields = view.fields(),
  content = @`<p>It gets new tasks, with the settings that it has now.</p>`)
@if(!view.previous().isEmpty())
  @template.dialog(
    id = "back",
    path = "/do/rollback",
    title = "Go back to what " + name + " was before?",
    command = "muster service rollback " + name,
    button = "Roll back",
    fields = view.fields(),
    content = @`<p>To ${view.previous()}. The tasks are replaced by the rollback policy of the service.</p>`)
@endif
@if(view.update().isPresent() && view.update().get().paused())
  @template.dialog(
    id = "resume",
    path = "/do/resume",
    title = "Go on with the " + view.update().get().noun() + " of " + name + "?",
    command = "muster service update " + name,
    button = "Go on",
    fields = view.fields(),
    content = @`<p>${view.update().get().message()}</p>`)
@endif
@template.dialog(
  id = "remove",
  path = "/do/remove-service",
  title = "Remove " + name + " and stop its " + view.health().running() + " tasks?",
  command = "muster service rm " + name,
  button = "Remove",
  fields = view.fields(),
  content = @`
    <p>Its volumes stay.</p>
    @template.confirmation()
  `)
@template.dialog(
  id = "change",
  path = "/do/change",
  title = "Change " + name,
  command = "muster service update {image?--image $} {replicas?--replicas $} {cpus?--limit-cpu $:--limit-cpu 0}"
    + " {memory?--limit-memory $:--limit-memory 0} {env.*?--env-add $} {more?--env-add $}" + " {drop.*?--env-rm $} "
    + name,
  button = "Change",
  fields = view.fields(),
  content = @`
    @if(!view.stack().isEmpty())
      <p>
        The next deploy of the stack ${view.stack()} sets this back.
        <a href="/stacks/${view.stack()}/deploy">Change its file instead</a>
      </p>
    @endif
    <div class="pairs" data-changes>
      <label>Image <input name="image" value="${view.definition().image()}" required></label>
      @if(view.definition().replicas() >= 0)
        @template.replicas(count = view.definition().replicas())
      @endif
      <label>CPUs at most <input name="cpus" value="${view.definition().cpus()}" placeholder="no limit"></label>
      <label>
        Memory at most <input name="memory" value="${view.definition().memory()}" placeholder="no limit, or 512M">
      </label>
    </div>
    @if(!view.definition().variables().isEmpty())
      <fieldset class="pairs">
        <legend>Environment</legend>
        @for(var variable : view.definition().variables())
          <label>${variable} <input name="env.${variable}" placeholder="as it is" autocomplete="off"></label>
          <label class="check"><input type="checkbox" name="drop.${variable}" value="1"> Remove</label>
        @endfor
      </fieldset>
    @endif
    <label>
      New variables, a line for each: NAME=VALUE <textarea name="more" rows="2" spellcheck="false"></textarea>
    </label>
  `)
