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
  title = "Restart " + name + "?",
  command = "muster service update --force " + name,
  button = "Restart",
  fields = view.fields(),
  content = @`<p>New tasks replace the old ones and the failed ones, by the update policy of the service.</p>`)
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
    title = "Resume the " + view.update().get().noun() + " of " + name + "?",
    command = "muster service update " + name,
    button = "Resume",
    fields = view.fields(),
    content = @`<p>${view.update().get().message()}</p>`)
@endif
@template.dialog(
  id = "remove",
  path = "/do/remove-service",
  title = "Remove " + name + " and stop its tasks?",
  command = "muster service rm " + name,
  button = "Remove",
  fields = view.fields(),
  content = @`
    <p>Its volumes stay.</p>
    @template.confirmation()
  `)
