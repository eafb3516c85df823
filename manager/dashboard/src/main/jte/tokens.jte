@param String worker
@param String manager
<h2>Run one of these on a host that is to join</h2>
<p>Any host with a token can join. The audit records that you have seen the tokens.</p>
<h3>As a worker</h3>
<div class="cmd"><code>${worker}</code><button type="button" class="plain" data-copy>Copy</button></div>
<h3>As a manager</h3>
<div class="cmd"><code>${manager}</code><button type="button" class="plain" data-copy>Copy</button></div>
