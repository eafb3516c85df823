@param String worker
@param String manager
<h2>Run one of these on the host that you want to add</h2>
<p>Any host with a token can join. The audit log records that you have seen the tokens.</p>
<h3>As a worker</h3>
@template.command(text = worker)
<h3>As a manager</h3>
@template.command(text = manager)
