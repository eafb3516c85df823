<section class="section">
  @template.heading(title = "Roles")
  <dl class="diff">
    <dt>viewer</dt>
    <dd>sees everything except values of environment variables and passwords in mount options, and reads logs</dd>
    <dt>responder</dt>
    <dd>also scales, stops, restarts and rolls back services, and pauses their updates</dd>
    <dt>deployer</dt>
    <dd>
      also changes the image of a service that cannot access its host. An image can read the secrets, variables
      and volumes of its service, and use its networks.
    </dd>
    <dt>operator</dt>
    <dd>
      also changes services, stacks, networks, secrets and configs, and opens shells. An operator can mount any
      directory of a host, and so become root on the nodes, and admin through a manager's socket.
    </dd>
    <dt>admin</dt>
    <dd>also changes nodes, the cluster, and who may do what</dd>
  </dl>
</section>
