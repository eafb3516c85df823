<dialog id="add-node" aria-labelledby="add-node-h">
  <h2 id="add-node-h">Add a node</h2>
  <p>The new node appears in the list of nodes automatically.</p>
  <h3>Over ssh</h3>
  <form>
    <p>Run this on a manager. It installs Muster on the host, checks the ports, and lets the host join.</p>
    <label>Host <input name="host" placeholder="root@HOST" autocomplete="off"></label>
    <label class="check"><input type="checkbox" name="manager" value="1"> As a manager</label>
    @template.command(text = "muster node add root@HOST", pattern = "muster node add {manager?--role manager} {host}")
  </form>
  <h3>On the host itself</h3>
  <form data-path="/do/join-commands">
    <p>Install Muster there, and run a join command. The audit log records that you have seen its token.</p>
    <button>Show the join commands…</button>
    <p class="error" role="alert" hidden></p>
  </form>
  <h3>Ports to open, unless you have chosen others</h3>
  <dl class="diff">
    <dt>2377/tcp</dt>
    <dd>between all nodes, including workers</dd>
    <dt>2378/tcp</dt>
    <dd>between managers</dd>
    <dt>4789/udp</dt>
    <dd>between all nodes</dd>
    <dt>4792/udp, 4793/udp</dt>
    <dd>between all nodes, for encrypted networks</dd>
  </dl>
  <div class="actions"><button type="button" data-close autofocus>Close <kbd>Esc</kbd></button></div>
</dialog>
