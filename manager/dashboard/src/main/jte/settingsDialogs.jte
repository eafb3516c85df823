@import dev.muster.manager.dashboard.view.settings.SettingsView
@import java.util.Map
@param SettingsView view
@template.dialog(
  id = "worker-token",
  path = "/do/rotate-token",
  title = "Create a new token for workers?",
  command = "muster swarm join-token --rotate worker",
  button = "Create a new token",
  fields = view.with("role", "worker"),
  content = @`<p>Nobody can join as a worker with the old one. Nodes that have joined stay.</p>`)
@template.dialog(
  id = "manager-token",
  path = "/do/rotate-token",
  title = "Create a new token for managers?",
  command = "muster swarm join-token --rotate manager",
  button = "Create a new token",
  fields = view.with("role", "manager"),
  content = @`<p>Nobody can join as a manager with the old one. Nodes that have joined stay.</p>`)
@template.dialog(
  id = "root",
  path = "/do/rotate-root",
  title = "Replace the root certificate of the cluster?",
  command = "muster swarm ca --rotate",
  button = "Replace the root",
  fields = view.fields(),
  content = @`
    <p>
      All nodes get new certificates, and there are new join tokens. Containers keep running. The rotation ends
      when all nodes have taken part: remove nodes that will not return.
    </p>
    @template.confirmation(label = "Type “replace the root”")
  `)
@for(var row : view.notifications().rows())
  @template.dialog(
    id = "silence-" + row.name(),
    path = "/do/receivers",
    title = "Remove the receiver " + row.name() + "?",
    command = "muster swarm update --notify " + (row.others().isEmpty() ? "''" : row.others()),
    button = "Remove",
    fields = Map.of("shown", view.notifications().shown(), "notify", row.others()),
    content = @`
      <p>
        ${row.others().isEmpty() ? "Nobody is told about problems" : "The other receivers stay"}, and the messages that
        wait for this one are dropped. The secret stays.
      </p>
    `)
@endfor
