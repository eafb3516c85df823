@import dev.muster.api.ClusterName
@import dev.muster.manager.dashboard.view.cluster.HealthView
@param HealthView view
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
@template.dialog(
  id = "settings",
  path = "/do/settings",
  title = "Settings of the cluster",
  command = "muster swarm update {cluster?--name $:--name ''} --task-history-limit {history}"
    + " --dispatcher-heartbeat {heartbeat}"
    + " --cert-expiry {expiry} --snapshot-interval {interval} --max-snapshots {snapshots}"
    + " {authorities?--external-ca protocol=cfssl,url=$}",
  button = "Save",
  fields = view.fields(),
  content = @`
    <div class="pairs">
      <label for="cluster">Name, shown at the top of each page</label>
      <input id="cluster" name="cluster" value="${view.settings().name()}" maxlength="${ClusterName.MAX_LENGTH}">
      <label for="history">Ended tasks to keep per slot</label>
      <input id="history" name="history" value="${view.settings().history()}" inputmode="numeric" required>
      <label for="heartbeat">Heartbeat interval of nodes</label>
      <input id="heartbeat" name="heartbeat" value="${view.settings().heartbeat()}" required>
      <label for="expiry">How long certificates of nodes are valid</label>
      <input id="expiry" name="expiry" value="${view.settings().expiry()}" required>
      <label for="interval">Log entries between two snapshots</label>
      <input id="interval" name="interval" value="${view.settings().interval()}" inputmode="numeric" required>
      <label for="snapshots">Old snapshots to keep</label>
      <input id="snapshots" name="snapshots" value="${view.settings().snapshots()}" inputmode="numeric" required>
      <label for="authorities">External CAs (cfssl), one URL per line</label>
      <textarea id="authorities" name="authorities" rows="2">${view.settings().authorities()}</textarea>
    </div>
    <p>
      To lock the managers, run <code>muster swarm update --autolock</code>. It prints the unlock key and signs
      everybody out. A lost key cannot be recovered once all managers have restarted.
    </p>
  `)
