@import dev.muster.manager.dashboard.view.service.ServiceHead
@param ServiceHead view
!{var name = view.name();}
@if(view.replicas() >= 0)
  @template.dialog(
    id = "scale",
    path = "/do/scale",
    title = "How many tasks should " + name + " have?",
    command = "muster service scale " + name + "={replicas}",
    button = "Scale",
    fields = view.fields(),
    content = @`
      @template.replicas(count = view.replicas())
      @template.warning(text = view.automation().undone())
    `)
@endif
@template.dialog(
  id = "stop",
  path = "/do/stop",
  title = "Stop " + name + "?",
  command = "muster service stop " + name,
  button = "Stop",
  fields = view.fields(),
  content = @`
    @template.consequences(effects = view.stop())
    <p>Its tasks are removed, with their logs. Its settings, replicas and volumes stay.</p>
  `)
@template.dialog(
  id = "start",
  path = "/do/start",
  title = "Start " + name + "?",
  command = "muster service start " + name,
  button = "Start",
  fields = view.fields(),
  content = @`
    @template.consequences(effects = view.start())
    <p>It gets new tasks, with the settings that it has now.</p>
    @if(view.canary().isPresent())
      <p>Its new version is being tested: only the canaries get it, and the other tasks get the previous version.</p>
    @endif
  `)
@if(view.canary().isPresent())
  @template.dialog(
    id = "promote",
    path = "/do/promote-service",
    title = "Promote the canaries of " + name + "?",
    command = "muster service promote " + name,
    button = view.canary().get().warning().isEmpty() ? "Promote" : "Promote anyway",
    fields = view.canary().get().fields(),
    content = @`
      @template.warning(text = view.canary().get().warning())
      <p>${view.canary().get().effect()}</p>
    `)
@endif
@if(view.automation().scheduled())
  @template.dialog(
    id = "run",
    path = "/do/run-job",
    title = "Run " + name + " now?",
    command = "muster service run " + name,
    button = "Run now",
    fields = view.fields(),
    content = @`<p>The next scheduled run stays. With overlap=replace, a run that has not ended is stopped.</p>`)
@endif
@if(view.automation().mayRebalance())
  @template.dialog(
    id = "rebalance",
    path = "/do/rebalance",
    title = "Spread the tasks of " + name + " evenly?",
    command = "muster service rebalance " + name,
    button = "Rebalance",
    fields = view.fields(),
    content = @`<p>Tasks are replaced on nodes that have fewer, by the update policy of the service.</p>`)
@endif
@if(view.automation().maySpread())
  @template.dialog(
    id = "spread",
    path = "/do/spread",
    title = "Spread the members of " + name + " with their volumes?",
    command = "muster service rebalance --move-volumes " + name,
    button = "Move volumes",
    fields = view.fields(),
    content = @`
      <p>Volumes are copied to nodes that have fewer members.</p>
      <p>Each member that moves then stops for its last changes, within the update parallelism.</p>`)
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
    @template.consequences(effects = view.removal())
    <p>Its volumes stay.</p>
    @if(!view.automation().undone().isEmpty())
      <p>
        Its stack follows a repository, so a later commit can create it again.
        Removing the last service stops following the repository.
      </p>
    @endif
    @template.confirmation()
  `)
